package serverlog

import "sync"

// A pipe has pipeBatches of pipeBatchSize values. That is enough to even out the stages, and little next to the events.
const (
	pipeBatchSize = 256
	pipeBatches   = 6
)

// stagePipe passes values to the next stage in their order. That stage runs on a second core while many values come in a row.
type stagePipe[T any] struct {
	take func(*T) // the value is only valid during the call

	batch       []T
	full, empty chan []T // nil until the first batch is full
	pending     sync.WaitGroup
}

// next returns the place for the next value. It can hold an old one, whose buffers are free.
func (p *stagePipe[T]) next() *T {
	if len(p.batch) == pipeBatchSize {
		p.send()
	}

	if n := len(p.batch); n < cap(p.batch) {
		p.batch = p.batch[:n+1]
	} else {
		p.batch = append(p.batch, *new(T))
	}
	return &p.batch[len(p.batch)-1]
}

func (p *stagePipe[T]) send() {
	if p.full == nil {
		p.full = make(chan []T, pipeBatches)
		p.empty = make(chan []T, pipeBatches)
		for range pipeBatches - 1 {
			p.empty <- make([]T, 0, pipeBatchSize)
		}
		go p.work()
	}

	p.pending.Add(1)
	p.full <- p.batch
	p.batch = <-p.empty
}

func (p *stagePipe[T]) work() {
	for batch := range p.full {
		p.empty <- p.drain(batch)
		p.pending.Done()
	}
}

func (p *stagePipe[T]) drain(batch []T) []T {
	take := p.take // the other core keeps writing next to it
	for i := range batch {
		take(&batch[i])
	}
	return batch[:0]
}

// flush returns when all values are taken. Until the next one, the caller may use the state of the next stage.
func (p *stagePipe[T]) flush() {
	p.pending.Wait()
	p.batch = p.drain(p.batch)
}

// close is the last flush.
func (p *stagePipe[T]) close() {
	p.flush()
	if p.full != nil {
		close(p.full)
	}
}
