package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// fleet are servers on one log, each a program of its own.
type fleet struct {
	addrs []string
	cmds  []*exec.Cmd
	held  []string // folders of the system, which hold each to its share
	free  error    // why they are not held
}

// start starts a server that may use a share of a processor, and waits until it is well.
func (f *fleet) start(ctx context.Context, name, log string, share float64) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	addr, err := freeAddr()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, program, "-name", name, "-addr", addr, "-page", "none", "-bots", "1000000")
	cmd.Env = append(os.Environ(), "CARDVERSE_NATS="+log)
	said := new(bytes.Buffer)
	cmd.Stderr = said
	if err := cmd.Start(); err != nil {
		return err
	}
	for end := time.Now().Add(20 * time.Second); ; time.Sleep(50 * time.Millisecond) {
		r, err := http.Get("http://" + addr + "/healthz")
		if err == nil {
			r.Body.Close()
			if r.StatusCode == http.StatusOK {
				break
			}
			err = errors.New(r.Status)
		}
		if time.Now().After(end) {
			_ = cmd.Process.Kill()
			_ = cmd.Wait()
			return fmt.Errorf("start %s: %w\n%s", name, err, said)
		}
	}
	f.addrs, f.cmds = append(f.addrs, addr), append(f.cmds, cmd)
	if share > 0 {
		f.free = errors.Join(f.free, f.hold(cmd.Process.Pid, share))
	}
	return nil
}

// hold holds a process to a share of a processor, by the control groups of Linux, of either version.
func (f *fleet) hold(pid int, share float64) error {
	const period = 10_000 // microseconds: short, so that nobody waits long for the next one
	quota, name := int(share*period), fmt.Sprint("cardverse-", pid)
	for _, way := range []struct {
		dir      string
		settings [][2]string
	}{
		{"/sys/fs/cgroup/cpu", [][2]string{{"cpu.cfs_period_us", fmt.Sprint(period)}, {"cpu.cfs_quota_us", fmt.Sprint(quota)}}},
		{"/sys/fs/cgroup", [][2]string{{"cpu.max", fmt.Sprint(quota, " ", period)}}},
	} {
		dir := filepath.Join(way.dir, name)
		if os.Mkdir(dir, 0o755) != nil {
			continue
		}
		f.held = append(f.held, dir)
		var err error
		for _, setting := range append(way.settings, [2]string{"cgroup.procs", fmt.Sprint(pid)}) {
			err = errors.Join(err, os.WriteFile(filepath.Join(dir, setting[0]), []byte(setting[1]), 0o644))
		}
		return err
	}
	return errors.New("cgroups are not available to this user")
}

// stop ends all servers.
func (f *fleet) stop() {
	for _, cmd := range f.cmds {
		_ = cmd.Process.Signal(os.Interrupt)
		_ = cmd.Wait()
	}
	for _, dir := range f.held {
		_ = os.Remove(dir)
	}
}

// at returns the address of the tables of one of the servers, each in its turn.
func (f *fleet) at(i int) string { return "http://" + f.addrs[i%len(f.addrs)] + "/api/tables" }

// entries returns how many entries they have read. Each has those of its own tables.
func (f *fleet) entries() (n float64) {
	for _, addr := range f.addrs {
		r, err := http.Get("http://" + addr + "/metrics")
		if err != nil {
			continue
		}
		for lines := bufio.NewScanner(r.Body); lines.Scan(); {
			var x float64
			if i := strings.LastIndexByte(lines.Text(), ' '); strings.HasPrefix(lines.Text(), "cardverse_entries_total") {
				_, _ = fmt.Sscan(lines.Text()[i:], &x)
				n += x
			}
		}
		r.Body.Close()
	}
	return n
}

// memory returns the resident memory of all in kilobytes, where the system tells it.
func (f *fleet) memory() (sum int) {
	for _, cmd := range f.cmds {
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid))
		_, rest, _ := strings.Cut(string(text), "VmRSS:")
		kb := 0
		_, _ = fmt.Sscan(rest, &kb)
		sum += kb
	}
	return sum
}
