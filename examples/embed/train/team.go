package train

import (
	"runtime"
	"sync"
	"sync/atomic"
)

// team runs a task over all rows in parallel without allocating. Rows are independent, so scheduling does not affect
// the result.
type team struct {
	rows, size, chunk int
	member            func()
	task              func(from, to int)
	taken             atomic.Int64 // chunks claimed so far
	busy              sync.WaitGroup
}

// worthwhile is the minimum number of rows per goroutine that outweighs the cost of waking a thread. It applies unless
// an Expert bot plays or Options.Threads is set.
const worthwhile = 1024

// gather sizes the team, with least as the minimum rows per goroutine. It uses all processors if threads is 0.
func (t *team) gather(rows, least, threads int) {
	if threads <= 0 {
		threads = runtime.GOMAXPROCS(0)
	}
	t.rows, t.size = rows, max(1, min(threads, rows/least))
	t.chunk = (rows + 8*t.size - 1) / (8 * t.size) // several per goroutine, to balance the load
	if t.size == 1 {
		t.chunk = rows
	}
	t.member = func() {
		t.take()
		t.busy.Done()
	}
}

// work runs task over all rows and waits for it to finish.
func (t *team) work(task func(from, to int)) {
	t.task = task
	t.taken.Store(0)
	t.busy.Add(t.size - 1)
	for range t.size - 1 {
		go t.member()
	}
	t.take()
	t.busy.Wait()
}

// take claims and runs chunks until none are left.
func (t *team) take() {
	for {
		from := int(t.taken.Add(1)-1) * t.chunk
		if from >= t.rows {
			return
		}
		t.task(from, min(from+t.chunk, t.rows))
	}
}

// each returns a task that calls do for every row in its range.
func each(do func(row int)) func(from, to int) {
	return func(from, to int) {
		for row := from; row < to; row++ {
			do(row)
		}
	}
}
