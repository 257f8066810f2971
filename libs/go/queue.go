package guardian

import "sync"

// queue runs tasks in order, outside the stream's goroutine, so that a slow listener never delays the values.
type queue struct {
	mu        sync.Mutex
	isRunning bool
	waiting   []func()
}

func (q *queue) add(task func()) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.isRunning {
		q.waiting = append(q.waiting, task)
		return
	}
	q.isRunning = true
	go q.run(task)
}

// then runs a quick task after all others, in this goroutine if there are none.
func (q *queue) then(task func()) {
	q.mu.Lock()
	isRunning := q.isRunning
	q.mu.Unlock()
	if isRunning {
		q.add(task)
	} else {
		task()
	}
}

// run defers the next task, because a listener in a test may end the goroutine with t.Fatal.
func (q *queue) run(task func()) {
	defer q.startNext()
	task()
}

func (q *queue) startNext() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) == 0 {
		q.isRunning = false
		return
	}
	go q.run(q.waiting[0])
	q.waiting[0] = nil // The task refers to old states, which the slice would keep alive.
	q.waiting = q.waiting[1:]
}
