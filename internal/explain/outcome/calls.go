package outcome

import (
	"cmp"
	"context"
	"slices"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Handful is up to how many writes an outcome names.
const Handful = periods.Handful

// CallTracker reads what sums cannot say about a run: its few writes, those that were lost after their answer, and stale reads.
// The zero value is ready. A copy continues on its own.
type CallTracker struct {
	isBegun  bool
	from     int
	first    []cond.Ref // of the first writes, up to one more than a handful
	stale    callCount
	unseen   unseenWrites
	program  programFaults
	disks    programFaults // outside of a test
	answers  differentAnswers
	examples exampleTracker

	// These are complete after the last part.
	few        []NamedWrite
	lost       callCount
	lostBy     blame.Causes // of the first handful
	oldest     cond.Ref     // of the writes that still wait
	oldestBorn sm.Time
	end        sm.Time
	events     int
	isPartial  bool
	isTrace    bool
	test       *TestEnd
}

// callCount counts some calls.
type callCount struct {
	count       int
	first, last periods.CallSample
	slowest     periods.CallSample
}

func (t *callCount) add(call replay.MachineView) {
	answered, _, _ := call.Entered(call.State())
	t.last = periods.CallSample{ID: call.ID(), Position: answered, At: call.Since(), Took: call.Since() - call.Born()}
	if t.count == 0 {
		t.first = t.last
	}
	if t.count == 0 || t.last.Took > t.slowest.Took {
		t.slowest = t.last
	}
	t.count++
}

// Add adds the next part. events are those of the table up to its end. After the last part, onLoss gets the ok of each write that
// is lost. Add fails like window.Scan.
func (c *CallTracker) Add(ctx context.Context, p window.Part, events []periods.Event, onLoss func(periods.CallSample), memo *latency.PathCache) error {
	if !c.isBegun {
		c.isBegun = true
		c.from = p.From
	}
	for e := range latency.FinishedAttempts(p.View, p.From) {
		if len(c.first) > Handful {
			break
		}
		if e.Status != replay.CallRetried {
			c.note(e.First)
		}
	}
	for _, read := range p.Finished(catalog.Read, p.From) {
		if facts.IsStale(p.View, p.Of(read)) {
			c.stale.add(p.Of(read))
		}
	}
	c.unseen.read(p)
	c.program.read(p)
	c.disks.readDiskErrors(p)
	c.answers.read(p)
	c.examples.read(p, events, memo)

	if !p.Last {
		return nil
	}
	if !p.Cut {
		c.test = testEndOf(p.View)
	}
	if err := c.answers.finish(ctx, p.View); err != nil {
		return err
	}
	if err := c.unseen.finish(ctx, p.View); err != nil {
		return err
	}
	return c.finish(ctx, p.View, onLoss)
}

// Harmful returns the positions of the events that are known to have harmed a call or a follower.
func (c *CallTracker) Harmful() map[int]bool {
	all := map[int]bool{}
	for _, x := range c.examples.all {
		for _, position := range x.causes {
			all[position] = true
		}
	}
	return all
}

func (c *CallTracker) note(first *replay.Machine) {
	if len(c.first) <= Handful {
		c.first = append(slices.Clip(c.first), first.Ref())
	}
}

func (c *CallTracker) finish(ctx context.Context, end replay.View, onLoss func(periods.CallSample)) error {
	c.end = end.Now()
	c.events = end.Events()
	c.isPartial = end.Missing() > 0 || end.Records().Gaps
	c.isTrace = end.Timeline().Traced()

	for _, first := range latency.OpenCalls(end) {
		c.note(first)
		if c.oldest.ID == 0 || uint64(first.ID()) < c.oldest.ID {
			c.oldest = first.Ref()
			c.oldestBorn = first.Born()
		}
	}

	if len(c.first) <= Handful {
		inOrder := slices.SortedFunc(slices.Values(c.first), func(a, b cond.Ref) int { return cmp.Compare(a.ID, b.ID) })
		var loadErr error
		err := window.VisitMachines(ctx, end, inOrder, func(v replay.View, first *replay.Machine) {
			w, err := writeOf(ctx, v, first)
			c.few = append(c.few, w)
			loadErr = cmp.Or(loadErr, err)
		})
		if err := cmp.Or(err, loadErr); err != nil {
			return err
		}
	}

	return eachLost(ctx, end, c.from, func(v replay.View, write replay.MachineView) {
		if c.lost.count < Handful {
			c.lostBy = blame.Join(c.lostBy, blame.Loss(v, write))
		}
		c.lost.add(write)
		onLoss(c.lost.last)
	})
}
