package join

import (
	"slices"
	"time"

	"raftscope/engine/record/calls"
)

// serverLane has the steps of one server that are read, but not yet returned.
type serverLane struct {
	server *knownServer
	queue  [][]laneItem // a list for each batch; none is empty

	life    *serverLife // the one that is being read; nil at first
	next    int         // the index of its next batch
	stretch *stretchState

	received, unlinked, lost uint64 // not yet added to the server's counts
}

// laneItem is a step, with its time on the axis.
type laneItem struct {
	at      time.Duration
	stretch *stretchState
	call    calls.Call
	message *messageEnd // of a Send, a Receive or their Answer
	phase   Phase
	answers bool // it is the Answer
}

// stretchState is a Stretch while it is read.
type stretchState struct {
	Stretch
	life     *serverLife
	until    time.Duration // on the axis; it rises while the stretch is read
	open     map[calls.Op]*messageEnd
	advanced map[*knownServer]bool // the peer has answered a request that is not idle, so later ones are new
}

// operationsMax is how many requests of a stretch can wait for their answers. Further ones are not linked.
const operationsMax = 1 << 14

// entriesMax is how many entries a stretch may add to its log. The reader of the steps needs memory for each.
const entriesMax = 250_000

func (l *serverLane) head() *laneItem {
	if len(l.queue) == 0 {
		return nil
	}
	return &l.queue[0][0]
}

func (l *serverLane) pop() {
	if l.queue[0] = l.queue[0][1:]; len(l.queue[0]) == 0 {
		l.queue[0] = nil
		l.queue = l.queue[1:]
	}
}

// upcoming returns the batch that is next, and its life. They are nil if there is none.
func (l *serverLane) upcoming() (*serverLife, *batchInfo) {
	switch {
	case l.life != nil && l.next < len(l.life.batches):
		return l.life, &l.life.batches[l.next]
	case l.server.begun < len(l.server.lives):
		next := l.server.lives[l.server.begun]
		return next, next.first()
	}
	return nil, nil
}

// load reads the next batch of a lane.
func (m *stepMerger) load(l *serverLane) error {
	life, e := l.upcoming()
	b, err := m.run.reader.batch(e)
	if err != nil {
		return err
	}
	m.run.advance(int64(e.length))
	m.endStretch(l)
	if life != l.life {
		l.life, l.next = life, 0
		l.server.begun++
	}
	items := make([]laneItem, 0, len(b.Records)+2*len(b.Pauses)+1)
	if l.stretch == nil {
		l.stretch = &stretchState{Node: l.server.Node, Head: b.Head, life: life, open: map[calls.Op]*messageEnd{}, advanced: map[*knownServer]bool{}}
		if l.next > 0 {
			l.stretch.Lost = life.batches[l.next-1].lost(e)
		}
		items = append(items, laneItem{at: life.clock.at(e.at), stretch: l.stretch, phase: Begins})
	}
	pauses := b.Pauses
	addPauses := func(before time.Duration) {
		for ; len(pauses) > 0 && pauses[0].From < before; pauses = pauses[1:] {
			items = append(items,
				laneItem{at: life.clock.at(pauses[0].From), stretch: l.stretch, phase: Pauses},
				laneItem{at: life.clock.at(min(pauses[0].To, before)), stretch: l.stretch, phase: Resumes})
		}
	}
	for _, record := range b.Records {
		addPauses(record.At)
		at, margin := life.clock.read(record.At)
		if f, fails := record.Call.(calls.Fail); fails {
			if isRecovered := f.How == calls.Unwinding && f.Line != life.panicLine; isRecovered {
				continue
			}
			at++ // in virtual time, the other servers have steps at the same moment that came before it
		}
		items = append(items, laneItem{at: at, stretch: l.stretch, call: record.Call, phase: Calls})
		m.matcher.note(&items[len(items)-1], margin)
	}
	addPauses(b.Until)
	l.next++
	l.stretch.until = life.clock.at(e.until)
	m.push(l, items)
	m.endStretch(l)
	if m.following && l.next > 2*batchesKept {
		m.run.released += l.release()
	}
	return nil
}

// batchesKept is how many of its batches a lane remembers, if it follows the files. That is about three minutes.
const batchesKept = 1 << 10

// release forgets old batches, and returns their number. The first one stays, because the life begins with it.
func (l *serverLane) release() int {
	n := l.next - batchesKept
	l.life.batches, l.next = slices.Delete(l.life.batches, 1, 1+n), l.next-n
	return n
}

// endStretch ends the lane's stretch, if the last batch that was read is its last.
func (m *stepMerger) endStretch(l *serverLane) {
	s := l.stretch
	if s == nil {
		return
	}
	switch life, next := l.upcoming(); {
	case life != l.life:
		if life == nil && m.following && (m.run.isLive(l.life) || l.life.mayContinue()) {
			return
		}
		s.Ending = l.life.ending
	case !l.life.batches[l.next-1].continues(next):
		s.Ending = l.life.gap(l.next - 1)
	case next.newest-min(next.newest, max(next.oldest, s.Head.State.End)) > entriesMax:
		s.Ending = Long
	default:
		return
	}
	m.push(l, []laneItem{{at: s.until, stretch: s, phase: Ends}})
	l.stretch = nil
}

func (m *stepMerger) push(l *serverLane, items []laneItem) {
	if len(items) > 0 {
		l.queue = append(l.queue, items)
		m.queued += len(items)
	}
}
