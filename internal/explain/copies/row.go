package copies

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// cellBuilder derives the cells of one copy.
type cellBuilder struct {
	*facts.EntryCopy
	v     replay.View
	entry replay.MachineView // the leader's; the zero view until raft has made it

	isLost, isCommitted bool // in the whole cluster
}

func (r *cellBuilder) row() Row {
	row := Row{Node: r.Node}
	if !r.entry.Known() {
		for s := range Removed {
			row.Cells[s].Status = Pending
		}
		return row
	}

	if r.Departure.Way == replay.LeftByPowerCut {
		row.Cells[Stored] = r.forgotten()
		return row
	}

	row.Cells = [...]Cell{r.arrived(), r.stored(), r.confirmed(), r.committed(), r.applied(), r.removed()}
	return row
}

func reached(m facts.Milestone) Cell { return Cell{Status: Reached, At: m.At} }

// atWork returns the cell of an operation that has not ended.
func (r *cellBuilder) atWork(op replay.MachineView, doing StatusDetail) Cell {
	switch {
	case op.IsHeld() && r.v.Node(op.Node()).Frozen:
		return Cell{Status: Held, Detail: Frozen, Op: op}
	case op.IsHeld():
		return Cell{Status: Held, Detail: doing, Op: op}
	}
	return Cell{Status: Working, Detail: doing, Op: op}
}

// stoppedBy returns the cell of a setback.
func stoppedBy(s facts.CopySetback, d StatusDetail) Cell {
	cell := Cell{Status: Stopped, Detail: d, Op: s.Last.Op, Tries: s.Count}
	if s.Varies { // the cell has the error of the last one
		cell.Tries = 1
	}
	return cell
}

// unreached returns the cell of a stage on the way to the apply, for which the copy has no event.
func (r *cellBuilder) unreached() Cell {
	switch {
	case r.isLost:
		return Cell{}
	case r.hasGap(), r.isCovered():
		return Cell{Status: Unknown}
	}
	return Cell{Status: Pending}
}

// hasGap reports whether the node was not recorded at some time since the entry was made. A server's last moments never are.
func (r *cellBuilder) hasGap() bool {
	if !r.v.Records().Gaps {
		return false
	}
	life := r.v.Newest(catalog.Node, r.Node)
	return !facts.IsOpen(life) || life.Born() > r.entry.Born()
}

// isCovered reports whether the entry is committed, and the node has a snapshot with its index.
func (r *cellBuilder) isCovered() bool {
	index := facts.IndexOf(r.entry.Machine)
	return r.isCommitted && !r.Removed.Reached && index > 0 && r.v.Node(r.Node).Snapshot >= index
}

// isInSnapshot reports whether the node's snapshot has the entry. The index alone proves that only while raft's rules hold.
func (r *cellBuilder) isInSnapshot() bool {
	return r.Install.Known() || r.isCovered() && (r.Holds() || !facts.MayUnsettle(r.v))
}

func (r *cellBuilder) arrived() Cell {
	switch {
	case r.Node == r.entry.Node(): // it has made the entry
		return Cell{}
	case r.Arrived.Reached && !r.IsFound:
		return reached(r.Arrived)
	case r.Stored.Reached, r.isInSnapshot():
		return Cell{}
	}
	return r.unreached()
}

func (r *cellBuilder) stored() Cell {
	switch {
	case r.Install.Known() && r.Stored.At == r.Install.Since():
		return Cell{Status: Reached, Detail: InSnapshot, At: r.Stored.At}
	case r.IsFound && r.Caching.State == replay.NeverCached:
		return Cell{Status: Reached, Detail: AtTheLatest, At: r.Stored.At}
	case r.Stored.Reached:
		return r.afterStore()
	case facts.IsOpen(r.Write):
		return r.atWork(r.Write, Writing)
	case r.Confirmed.Reached && r.hasGap(): // a follower only answers once it has stored the entries
		return Cell{Status: Reached, Detail: AtTheLatest, At: r.Confirmed.At}
	case !r.Applied.Reached && r.isInSnapshot():
		return Cell{Status: Reached, Detail: InSnapshot}
	case !r.Applied.Reached && r.isCovered():
		return Cell{Status: Unknown, Detail: Covered}
	}
	return r.missing()
}

func (r *cellBuilder) confirmed() Cell {
	switch {
	case r.Node == r.entry.Node():
		return Cell{}
	case r.Confirmed.Reached:
		return reached(r.Confirmed)
	case r.Stored.Reached && len(r.Requests) == 0: // a later answer may cover it, which is not linked to the entry
		return Cell{}
	}
	return r.unreached()
}

func (r *cellBuilder) committed() Cell {
	if r.Committed.Reached && !r.v.Records().CommitIndexes { // only a later call reveals the commit
		return Cell{Status: Reached, Detail: AtTheLatest, At: r.Committed.At}
	}
	if r.Committed.Reached {
		return reached(r.Committed)
	}
	if r.Applied.Reached || r.isInSnapshot() {
		return Cell{Status: Reached}
	}

	// dqlite only moves an entry when it applies it.
	index := facts.IndexOf(r.entry.Machine)
	if r.v.Records().InferredState && r.isCommitted && r.Holds() && index > 0 && r.v.Node(r.Node).Commit >= index {
		return Cell{Status: Reached}
	}

	if isUnheard := r.Holds() && !r.Confirmed.Reached && !r.isLost; isUnheard {
		return r.unanswered()
	}
	return r.unreached()
}

// unanswered returns what keeps the news of a stored copy from the leader. It is overcome once that knows, or a later term has a leader.
func (r *cellBuilder) unanswered() Cell {
	for _, request := range r.Requests {
		if request.IsHeld() && request.StateName() == catalog.Answered {
			return Cell{Status: Held, Detail: Answering, Op: request}
		}
	}

	leader := r.v.NewestLeader()
	if leader != "" && r.v.Progress(leader, r.Node).Match >= facts.IndexOf(r.entry.Machine) {
		return r.unreached()
	}

	// Raft only learns of such a copy when it writes the entry again, or restarts.
	if s, ok := r.Setback(facts.DiskError); ok && s.Last.Op == r.Write {
		return stoppedBy(s, WrittenAnyway)
	}
	if s, ok := r.Setback(facts.AnswerLost); ok && !s.Last.HasEnded(r.v) {
		return stoppedBy(s, AnswerLost)
	}
	return r.unreached()
}

func (r *cellBuilder) applied() Cell {
	if r.IsSpoiled() {
		return r.spoiled()
	}

	switch {
	case r.Applied.Reached:
		return reached(r.Applied)
	case facts.IsIn(r.Newest, catalog.Applying) && r.Newest.Open():
		return r.atWork(r.Newest, Applying)
	case r.isInSnapshot():
		return Cell{Status: Reached, Detail: InSnapshot}
	case r.entry.Text(catalog.AttrType) == catalog.TypeConfiguration && r.v.Records().ExternalNodes: // not every FSM gets these
		return Cell{}
	}
	return r.unreached()
}

// spoiled returns the cell of an apply that has gone wrong. A later life of the node may have applied the entry correctly.
func (r *cellBuilder) spoiled() Cell {
	failed, _ := r.Setback(facts.FailedApply)
	wrong, _ := r.Setback(facts.WrongApply)
	cell := stoppedBy(failed, ApplyError)
	if wrong.Last.Event > failed.Last.Event {
		cell = stoppedBy(wrong, WrongResult)
	}

	if _, at, ok := r.Newest.Entered(catalog.EntryApplied); ok && r.Newest != cell.Op {
		return Cell{Status: Reached, At: at}
	}
	return cell
}

func (r *cellBuilder) removed() Cell {
	if r.Removed.Reached {
		return reached(r.Removed)
	}

	if n := len(r.Removals); n > 0 {
		last := r.Removals[n-1]
		failure, hasFailed := r.Setback(facts.FailedRemoval)
		switch {
		case last.Open():
			return r.atWork(last, Removing)
		case !hasFailed || failure.Last.Op != last:
		case last.Abandoned():
			return stoppedBy(failure, CrashedRemoving)
		default:
			return stoppedBy(failure, RemovalError)
		}
	}

	switch {
	case !r.isLost || !r.IsInLog():
		return Cell{}
	case r.hasGap():
		return Cell{Status: Unknown}
	case len(r.Revivals) > 0:
		return Cell{Status: Stopped, Detail: Revived}
	}
	return Cell{Status: Pending, Detail: Kept}
}
