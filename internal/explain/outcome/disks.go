package outcome

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/periods"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// readDiskErrors is readStoreErrors for a run that is no test. Raft often gets over such errors without any harm to a client.
func (g *programFaults) readDiskErrors(p window.Part) {
	if facts.IsTest(p.View) || !p.Records().Raft {
		return
	}

	g.items = slices.Clone(g.items)
	for _, work := range storeWork {
		if work.kind == catalog.Snapshot || work.kind == catalog.Restore { // these also fail with a healthy disk
			continue
		}

		for event, m := range p.Finished(work.kind, p.From) {
			if op := p.Of(m); op.Failed() && !op.Abandoned() {
				reason, _, _ := op.Failure()
				x := faultAt(StoreError, p.Timeline().At(event+1), ItemSubject{Node: m.Node()})
				x.Operation = m.Ref()
				x.Causes = blame.Failure(p.View, op)
				x.SparesClients = true
				g.addAmong(func(old Item) bool { return slices.Equal(old.Causes, x.Causes) }, x, work.call, reason)
			}
		}
	}
}

// withDiskErrors adds the errors of disks whose faults no item names. An error without a fault can follow from an earlier one.
func (r *RunInput) withDiskErrors(items []Item) []Item {
	inOrder := slices.SortedStableFunc(slices.Values(r.Calls.disks.items), func(a, b Item) int { return cmp.Compare(a.Events, b.Events) })
	for _, x := range inOrder {
		x.quote(r.eventsOf(x.Causes))
		faults := where(x.After, periods.Event.IsFault)
		precedes := func(earlier Item) bool { return earlier.Kind == StoreError && x.From-earlier.To < nearby }
		isNews := len(unnamedIn(items, faults)) > 0 || len(faults) == 0 && !slices.ContainsFunc(items, precedes)
		if isNews {
			items = append(slices.Clip(items), x)
		}
	}
	return items
}
