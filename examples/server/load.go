package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// load is the workload of a benchmark.
type load struct {
	tables, watchers int
	pause, length    time.Duration
	share            float64 // of a processor, for each server
	fsync            bool
}

// measured is its result.
type measured struct {
	entries, logOnly float64         // per second
	delays           []time.Duration // from append to delivery, sorted
	memory           float64         // kilobytes per table, summed over all servers
	size             float64         // bytes on disk per entry
	unlimited        error           // why the CPU limit was not applied
}

// delay returns a quantile of the delivery latency.
func (m measured) delay(part float64) time.Duration {
	if len(m.delays) == 0 {
		return 0
	}
	return m.delays[int(part*float64(len(m.delays)))].Round(100 * time.Microsecond)
}

// run lets bots play and people watch at the tables of some servers, and measures.
func (l load) run(ctx context.Context, servers fleet, dir string) (m measured, err error) {
	before, ids := servers.memory(), make([]string, l.tables)
	var opening sync.WaitGroup
	errs := make([]error, 64) // open tables concurrently, or the first bots would starve the last requests
	for w := range errs {
		opening.Go(func() {
			for i := w; i < len(ids) && errs[w] == nil; i += len(errs) {
				ids[i], errs[w] = openBotTable(servers.at(i), l.pause)
			}
		})
	}
	opening.Wait()
	if err := errors.Join(errs...); err != nil {
		return m, err
	}
	ctx, cancel := context.WithTimeout(ctx, l.length)
	defer cancel()
	var people sync.WaitGroup
	var mutex sync.Mutex
	for i := range l.watchers {
		people.Go(func() {
			first := true
			watch(ctx, servers.at(i%len(ids))+"/"+ids[i%len(ids)]+"/events", func(delay time.Duration) {
				mutex.Lock()
				defer mutex.Unlock()
				if !first { // the first event is the initial state
					m.delays = append(m.delays, delay)
				}
				first = false
			})
		})
	}
	start, first := time.Now(), servers.entries()
	<-ctx.Done()
	all := servers.entries()
	m.entries = (all - first) / time.Since(start).Seconds()
	people.Wait()
	slices.Sort(m.delays)
	m.memory = float64(servers.memory()-before) / float64(l.tables)
	err = filepath.WalkDir(dir, func(_ string, file fs.DirEntry, err error) error {
		if info, gone := file.Info(); err == nil && gone == nil { // NATS may delete a file meanwhile
			m.size += float64(info.Size()) / max(all, 1)
		}
		return nil
	})
	return m, err
}

// watch calls f with the latency of each event of a stream.
func watch(ctx context.Context, url string, f func(delay time.Duration)) {
	r, err := http.NewRequestWithContext(ctx, "GET", url, nil)
	if err != nil {
		return
	}
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		return
	}
	defer response.Body.Close()
	for lines := bufio.NewReaderSize(response.Body, 1<<16); ; {
		line, err := lines.ReadString('\n')
		if err != nil {
			return
		}
		var l struct{ At int64 }
		if data, ok := strings.CutPrefix(line, "data: "); ok && json.Unmarshal([]byte(data), &l) == nil && l.At > 0 {
			f(time.Since(time.UnixMilli(l.At)))
		}
	}
}

// openBotTable opens a table and leaves it to the bots, which avoids the limit on bot-only tables.
func openBotTable(url string, pause time.Duration) (table string, err error) {
	var ann struct{ Table, Token string }
	ask := func(method, path, body string, result any) {
		r, failure := http.NewRequest(method, url+path, strings.NewReader(body))
		if err = errors.Join(err, failure); err != nil {
			return
		}
		r.Header.Set("Authorization", "Bearer "+ann.Token)
		response, failure := http.DefaultClient.Do(r)
		if err = failure; err != nil {
			return
		}
		defer response.Body.Close()
		if response.StatusCode != http.StatusOK {
			err = errors.New(response.Status)
			return
		}
		err = json.NewDecoder(response.Body).Decode(result)
	}
	ask("POST", "", fmt.Sprintf(
		`{"game":"president","level":"hard","name":"Ann","pause":%d,"rules":{"players":4,"rounds":100,"revolution":true,"leader":"last"}}`, pause.Milliseconds()), &ann)
	ask("POST", "/"+ann.Table+"/matches", "", new(struct{}))
	ask("DELETE", "/"+ann.Table+"/seats", "", new(struct{}))
	return ann.Table, err
}
