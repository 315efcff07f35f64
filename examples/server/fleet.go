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

	"github.com/cardverse/rules/examples/server/internal/freeport"
)

// fleet is several server processes on one log.
type fleet struct {
	addrs    []string
	cmds     []*exec.Cmd
	cgroups  []string // directories to remove
	limitErr error    // why the CPU limit was not applied
}

// start starts a server with a CPU limit, and waits until it is healthy.
func (f *fleet) start(ctx context.Context, name, logURL string, share float64) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	free, err := freeport.Next()
	if err != nil {
		return err
	}
	addr := free.String()
	cmd := exec.CommandContext(ctx, program, "-name", name, "-addr", addr, "-page", "none", "-bots", "1000000")
	cmd.Env = append(os.Environ(), "CARDVERSE_NATS="+logURL)
	stderr := new(bytes.Buffer)
	cmd.Stderr = stderr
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
		if ctx.Err() != nil || time.Now().After(end) {
			_ = cmd.Process.Kill()
			_ = cmd.Wait()
			return fmt.Errorf("start %s: %w\n%s", name, err, stderr)
		}
	}
	f.addrs, f.cmds = append(f.addrs, addr), append(f.cmds, cmd)
	if share > 0 {
		f.limitErr = errors.Join(f.limitErr, f.limitCPU(cmd.Process.Pid, share))
	}
	return nil
}

// limitCPU limits a process to a share of a core, with cgroups v1 or v2.
func (f *fleet) limitCPU(pid int, share float64) error {
	const period = 10_000 // microseconds; short, to keep throttling delays low
	quota, name := int(share*period), fmt.Sprint("cardverse-", pid)
	for _, cgroup := range []struct {
		dir      string
		settings [][2]string
	}{
		{"/sys/fs/cgroup/cpu", [][2]string{{"cpu.cfs_period_us", fmt.Sprint(period)}, {"cpu.cfs_quota_us", fmt.Sprint(quota)}}},
		{"/sys/fs/cgroup", [][2]string{{"cpu.max", fmt.Sprint(quota, " ", period)}}},
	} {
		dir := filepath.Join(cgroup.dir, name)
		if os.Mkdir(dir, 0o755) != nil {
			continue
		}
		f.cgroups = append(f.cgroups, dir)
		var err error
		for _, setting := range append(cgroup.settings, [2]string{"cgroup.procs", fmt.Sprint(pid)}) {
			err = errors.Join(err, os.WriteFile(filepath.Join(dir, setting[0]), []byte(setting[1]), 0o644))
		}
		return err
	}
	return errors.New("cgroups are not available to this user")
}

// stop kills all servers. They store nothing, and Windows cannot send them an interrupt.
func (f *fleet) stop() {
	for _, cmd := range f.cmds {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}
	for _, dir := range f.cgroups {
		_ = os.Remove(dir)
	}
}

// tablesURL returns a server's tables URL, round-robin.
func (f *fleet) tablesURL(i int) string { return "http://" + f.addrs[i%len(f.addrs)] + "/api/tables" }

// entries returns the total number of entries that the servers have applied.
func (f *fleet) entries() (n float64, err error) {
	for _, addr := range f.addrs {
		r, err := http.Get("http://" + addr + "/metrics")
		if err != nil {
			return 0, fmt.Errorf("count entries: %w", err)
		}
		lines := bufio.NewScanner(r.Body)
		for lines.Scan() {
			var x float64
			if i := strings.LastIndexByte(lines.Text(), ' '); strings.HasPrefix(lines.Text(), "cardverse_entries_total") {
				_, _ = fmt.Sscan(lines.Text()[i:], &x)
				n += x
			}
		}
		r.Body.Close()
		if err := lines.Err(); err != nil {
			return 0, fmt.Errorf("count entries of %s: %w", addr, err)
		}
	}
	return n, nil
}

// memory returns the servers' total resident memory in kilobytes, or 0 except on Linux.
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
