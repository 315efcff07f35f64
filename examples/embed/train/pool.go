package train

import (
	"runtime"
	"sync"
	"sync/atomic"
)

// workerPool runs a task over all rows in parallel without allocating. Rows are independent, so scheduling does not affect
// the result.
type workerPool struct {
	rows, workers, chunk int
	worker               func()
	task                 func(from, to int)
	claimedChunks        atomic.Int64 // chunks claimed so far
	runningWorkers       sync.WaitGroup
}

// minRowsPerWorker is the minimum number of rows per goroutine that outweighs the cost of waking a thread. It applies unless
// an Expert bot plays or Options.Threads is set.
const minRowsPerWorker = 1024

// init sizes the pool so that each goroutine has at least minRows rows. It uses all processors if threads is 0.
func (p *workerPool) init(rows, minRows, threads int) {
	if threads <= 0 {
		threads = runtime.GOMAXPROCS(0)
	}
	p.rows, p.workers = rows, max(1, min(threads, rows/minRows))
	p.chunk = (rows + 8*p.workers - 1) / (8 * p.workers) // several chunks per goroutine, to balance the load
	if p.workers == 1 {
		p.chunk = rows
	}
	p.worker = func() {
		p.runChunks()
		p.runningWorkers.Done()
	}
}

// run runs task over all rows and waits for it to finish.
func (p *workerPool) run(task func(from, to int)) {
	p.task = task
	p.claimedChunks.Store(0)
	p.runningWorkers.Add(p.workers - 1)
	for range p.workers - 1 {
		go p.worker()
	}
	p.runChunks()
	p.runningWorkers.Wait()
}

// runChunks claims and runs chunks until none are left.
func (p *workerPool) runChunks() {
	for {
		from := int(p.claimedChunks.Add(1)-1) * p.chunk
		if from >= p.rows {
			return
		}
		p.task(from, min(from+p.chunk, p.rows))
	}
}

// forEachRow returns a task that calls do for every row in its range.
func forEachRow(do func(row int)) func(from, to int) {
	return func(from, to int) {
		for row := from; row < to; row++ {
			do(row)
		}
	}
}
