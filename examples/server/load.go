package main

import (
	"bufio"
	"cmp"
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
	tables, spectators int
	pause, duration    time.Duration
	share              float64 // each server's CPU limit, as a fraction of a core
	fsync              bool
}

// measurement is the result of a benchmark.
type measurement struct {
	entryRate, logOnlyRate float64         // per second
	latencies              []time.Duration // from append to delivery, sorted
	memory                 float64         // kilobytes per table, summed over all servers
	size                   float64         // bytes on disk per entry
	limitErr               error           // why the CPU limit was not applied
}

// latency returns a quantile of the delivery latency.
func (m measurement) latency(quantile float64) time.Duration {
	if len(m.latencies) == 0 {
		return 0
	}
	return m.latencies[int(quantile*float64(len(m.latencies)))].Round(100 * time.Microsecond)
}

// run opens the bots' tables, connects the spectators and measures the servers. The log is stored in dir.
func (l load) run(ctx context.Context, servers fleet, dir string) (m measurement, err error) {
	memoryBefore, ids := servers.memory(), make([]string, l.tables)
	var opening sync.WaitGroup
	errs := make([]error, 64) // open tables concurrently, or the first bots would starve the last requests
	for w := range errs {
		opening.Go(func() {
			for i := w; i < len(ids) && errs[w] == nil; i += len(errs) {
				ids[i], errs[w] = openBotTable(servers.tablesURL(i), l.pause)
			}
		})
	}
	opening.Wait()
	if err := errors.Join(errs...); err != nil {
		return m, err
	}
	measuring, cancel := context.WithTimeout(ctx, l.duration)
	defer cancel()
	var watching sync.WaitGroup
	var mutex sync.Mutex
	for i := range l.spectators {
		watching.Go(func() {
			first := true
			watch(measuring, servers.tablesURL(i%len(ids))+"/"+ids[i%len(ids)]+"/events", func(latency time.Duration) {
				mutex.Lock()
				defer mutex.Unlock()
				if !first { // the first event is the initial state
					m.latencies = append(m.latencies, latency)
				}
				first = false
			})
		})
	}
	start := time.Now()
	entriesBefore, beforeErr := servers.entries()
	<-measuring.Done()
	entriesAfter, afterErr := servers.entries()
	m.entryRate = (entriesAfter - entriesBefore) / time.Since(start).Seconds()
	watching.Wait()
	if err := cmp.Or(ctx.Err(), beforeErr, afterErr); err != nil {
		return measurement{}, err
	}
	slices.Sort(m.latencies)
	m.memory = float64(servers.memory()-memoryBefore) / float64(l.tables)
	err = filepath.WalkDir(dir, func(_ string, file fs.DirEntry, err error) error {
		if info, infoErr := file.Info(); err == nil && infoErr == nil { // NATS may delete a file meanwhile
			m.size += float64(info.Size()) / max(entriesAfter, 1)
		}
		return nil
	})
	return m, err
}

// watch calls f with the latency of each event of a stream.
func watch(ctx context.Context, url string, f func(latency time.Duration)) {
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
	send := func(method, path, body string, result any) {
		r, requestErr := http.NewRequest(method, url+path, strings.NewReader(body))
		if err = errors.Join(err, requestErr); err != nil {
			return
		}
		r.Header.Set("Authorization", "Bearer "+ann.Token)
		response, requestErr := http.DefaultClient.Do(r)
		if err = requestErr; err != nil {
			return
		}
		defer response.Body.Close()
		if response.StatusCode != http.StatusOK {
			err = errors.New(response.Status)
			return
		}
		err = json.NewDecoder(response.Body).Decode(result)
	}
	send("POST", "", fmt.Sprintf(
		`{"game":"president","level":"hard","name":"Ann","pause":%d,"rules":{"players":4,"rounds":100,"revolution":true,"leader":"last"}}`, pause.Milliseconds()), &ann)
	send("POST", "/"+ann.Table+"/matches", "", new(struct{}))
	send("DELETE", "/"+ann.Table+"/seats", "", new(struct{}))
	return ann.Table, err
}
