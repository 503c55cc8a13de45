package evidence

import (
	"math"
	"slices"

	"raftscope/sm/catalog"
)

// rangesMax limits the comparison. Logs of one cluster differ in a few places only.
const rangesMax = 1000

// Range is a range of indexes in which the same servers have the same entries.
type Range struct {
	catalog.Range
	Versions []RangeVersion // the different contents that servers have here; none if nobody has these entries
	Cells    []Cell         // one for each of Cluster.Servers

	// Twins is set if versions have the same terms. Raft only compares indexes and terms, so it never notices.
	Twins bool
}

// RangeVersion is the entries that one or more servers have in a range.
type RangeVersion struct {
	Servers             ServerGroup
	FirstTerm, LastTerm uint64 // 0: only a snapshot has that entry
	Standing            CommitStatus

	// Counted is set if the entries are Uncommitted only because too few servers have them. That
	// proves nothing if the files were copied from running servers.
	Counted bool

	// Unmatched is set if others only have a snapshot here, and nothing says if it has these entries.
	Unmatched bool

	support  versionSupport
	isRepeat bool // another version stands for the same writes, so a loss counts there
}

// Cell is what one server has in a range.
type Cell struct {
	In      EntryLocation
	Version int // in Range.Versions, unless In is Nowhere
}

// EntryLocation says where a server keeps entries. Both bits are set if a range begins in its snapshot and ends in its log.
type EntryLocation uint8

// The places.
const (
	Nowhere    EntryLocation = 0
	InSnapshot EntryLocation = 1
	InLog      EntryLocation = 2
)

// Has reports whether a server has the version.
func (v RangeVersion) Has(s *Server) bool { return slices.Contains(v.Servers, s) }

// Conflict reports whether servers have different entries in the range.
func (r Range) Conflict() bool {
	known := 0
	for _, v := range r.Versions {
		if !v.Unmatched {
			known++
		}
	}
	return known > 1
}

func (r Range) committed() []RangeVersion {
	return slices.DeleteFunc(slices.Clone(r.Versions), func(v RangeVersion) bool { return v.Standing != Committed || v.Unmatched })
}

// Alike reports whether all servers have the same entries in the range.
func (r Range) Alike() bool {
	return len(r.Versions) == 1 && len(r.Versions[0].Servers) == len(r.Cells)
}

// compare sets Ranges.
func (c *Cluster) compare() {
	c.proveCommitted()
	c.checkMoments()
	doomed := make([]uncommittedProof, len(c.Servers))
	for p := range c.pieces {
		r := c.rangeOf(p, doomed)
		if n := len(c.Ranges); n > 0 && c.Ranges[n-1].extend(r) {
			continue
		}
		if c.incomplete = len(c.Ranges) == rangesMax; c.incomplete {
			return
		}
		c.Ranges = append(c.Ranges, r)
	}
}

// uncommittedProof says why an entry of a server, and so all its later ones, were never committed.
type uncommittedProof uint8

const (
	notDoomed uncommittedProof = iota
	tooFew                     // too few servers have it
	replaced                   // another entry is committed there
)

// rangeOf groups the servers in a piece by what they have.
func (c *Cluster) rangeOf(p uniformRange, doomed []uncommittedProof) Range {
	r := Range{Range: p.Range, Cells: make([]Cell, len(p.cells))}
	for i, cell := range p.cells {
		s := c.Servers[i]
		switch {
		case cell.in != InLog:
		case cell.like != i:
			r.put(i, s, InLog, r.Cells[cell.like].Version)
		default:
			r.Twins = r.Twins || slices.ContainsFunc(r.Versions, func(v RangeVersion) bool { return v.LastTerm == cell.term })
			r.Versions = append(r.Versions, RangeVersion{FirstTerm: cell.term, LastTerm: cell.term})
			r.put(i, s, InLog, len(r.Versions)-1)
		}
		if cell.in == InLog && p.Last <= s.Committed {
			r.Versions[r.Cells[i].Version].Standing = Committed
		}
	}
	if r.Twins {
		r.weighTwins()
	}
	settled := make([]bool, len(c.histories)) // a log of that history has a committed entry here
	for i, cell := range p.cells {
		if s := c.Servers[i]; cell.in == InLog && p.Last <= s.Committed {
			settled[s.history] = true
		}
	}
	for i, cell := range p.cells {
		if cell.in == InSnapshot {
			r.putSnapshot(i, c.Servers[i])
		}
	}
	for i, cell := range p.cells {
		if cell.in != InLog || r.Versions[r.Cells[i].Version].Standing == Committed {
			continue
		}
		v := &r.Versions[r.Cells[i].Version]
		history := c.Servers[i].history
		fits, covered := c.fitsSnapshots(p, cell.term, history)
		if settled[history] || !fits {
			doomed[i] = replaced
		} else if doomed[i] == notDoomed && !c.uneven && c.neverOnMajority(p, i) {
			doomed[i] = tooFew
		}
		if doomed[i] != notDoomed {
			v.Standing, v.Counted = Uncommitted, doomed[i] == tooFew
		}
		v.Unmatched = covered && v.Standing == Undecided
	}
	if c.forked() {
		r.markUnmatched()
	}
	return r
}

func (r *Range) put(i int, s *Server, in EntryLocation, version int) {
	r.Cells[i] = Cell{in, version}
	v := &r.Versions[version]
	v.Servers = append(v.Servers, s)
}

// putSnapshot puts a server that only has a snapshot here with the committed version. After a
// recovery, there can be two of these.
func (r *Range) putSnapshot(i int, s *Server) {
	version := slices.IndexFunc(r.Versions, func(v RangeVersion) bool {
		shared := slices.ContainsFunc(v.Servers, func(other *Server) bool { return r.Last <= sharedUpTo(s, other) })
		return v.Standing == Committed && shared && !v.support.isSuspect() && (v.LastTerm == 0 || s.snapshot.canHave(r.Last, v.LastTerm))
	})
	if version < 0 {
		hidesTwin := r.isDisputed()
		version, r.Versions = len(r.Versions), append(r.Versions, RangeVersion{Standing: Committed, Unmatched: hidesTwin, isRepeat: hidesTwin})
	}
	if v := &r.Versions[version]; r.Last == s.snapshot.Index && !s.SnapshotMissing {
		v.FirstTerm, v.LastTerm = s.snapshot.Term, s.snapshot.Term
	}
	r.put(i, s, InSnapshot, version)
}

// sharedUpTo returns up to which index the committed entries of two servers can be taken to be the same.
// Two histories use the same terms for different entries. They only share what was there before the recovery.
func sharedUpTo(a, b *Server) uint64 {
	if a.history == b.history {
		return math.MaxUint64
	}
	return max(a.recoveredFrom(b), b.recoveredFrom(a))
}

// recoveredFrom returns the last entry before the server's recovery, if another server has it too. Otherwise it returns 0.
// A recovery leaves a snapshot with a configuration of index 1, and no entries. The next leader has a later term.
func (s *Server) recoveredFrom(other *Server) uint64 {
	if len(s.log) == 0 {
		return 0
	}
	next := s.log[0]
	for _, snap := range s.Store.Snapshots {
		isRecovery := snap.Configuration.Index == 1 && snap.Index+1 == next.Index && snap.Term < next.Term
		if e, ok := other.Entry(snap.Index); isRecovery && ok && e.Term == snap.Term {
			return snap.Index
		}
	}
	return 0
}

// markUnmatched marks the versions that a snapshot of another history may or may not have.
func (r *Range) markUnmatched() {
	for i := range r.Versions {
		v := &r.Versions[i]
		for _, covering := range r.Versions[i+1:] { // versions that only snapshots have come last
			s := covering.Servers[0]
			_, inLog := s.Entry(r.Last)
			if !inLog && s.history != v.Servers[0].history && (v.LastTerm == 0 || s.mayCover(r.Last, v.LastTerm)) {
				v.Unmatched = true
			}
		}
	}
}

// mayCover reports whether an entry of a term can be in the server's snapshot, at an index before its log.
func (s *Server) mayCover(index, term uint64) bool {
	beforeItsTerm := len(s.log) > 0 && s.log[0].Type == Noop && term >= s.log[0].Term // a term begins with a no-op
	return s.snapshot.canHave(index, term) && !beforeItsTerm
}

// canHave reports whether the snapshot can cover an entry of a term at an index.
func (s Snapshot) canHave(index, term uint64) bool {
	return term == s.Term || term < s.Term && (index < s.Index || s.guessed)
}

// fitsSnapshots reports whether all snapshots of a history that cover a piece can have entries of a term there,
// and whether there are any.
func (c *Cluster) fitsSnapshots(p uniformRange, term uint64, history int) (fits, covered bool) {
	for i, cell := range p.cells {
		if cell.in == InSnapshot && c.Servers[i].history == history {
			if !c.Servers[i].snapshot.canHave(p.Last, term) {
				return false, true
			}
			covered = true
		}
	}
	return true, covered
}

// extend adds the next range to r if the same servers agree in it, with the same standing.
func (r *Range) extend(next Range) bool {
	if len(r.Versions) != len(next.Versions) || r.Twins != next.Twins {
		return false
	}
	same := make([]int, len(r.Versions)) // for each of r's versions, that of next
	for i, cell := range r.Cells {
		other := next.Cells[i]
		if (cell.In == Nowhere) != (other.In == Nowhere) {
			return false
		}
		if cell.In == Nowhere {
			continue
		}
		v, w := r.Versions[cell.Version], next.Versions[other.Version]
		if v.Standing != w.Standing || v.Counted != w.Counted || v.Unmatched != w.Unmatched || len(v.Servers) != len(w.Servers) || !w.Has(v.Servers[0]) {
			return false
		}
		if v.support != w.support || v.isRepeat != w.isRepeat {
			return false
		}
		same[cell.Version] = other.Version
	}
	r.Last = next.Last
	for i := range r.Cells {
		r.Cells[i].In |= next.Cells[i].In
	}
	for i := range r.Versions {
		r.Versions[i].LastTerm = next.Versions[same[i]].LastTerm
	}
	return true
}

// uniformRange is a range of indexes in which nothing changes: neither the terms, nor who has the same
// entries, nor the configurations.
type uniformRange struct {
	catalog.Range
	cells []pieceCell // one for each server
}

// pieceCell is what one server has in a piece.
type pieceCell struct {
	in   EntryLocation
	term uint64 // of the entries; in a snapshot, that of its last entry
	like int    // in a log: the first server that has the same entries
}

// pieces cuts the logs into pieces, from index 1 to the highest. It takes no time for indexes
// that no log has. The cells are only valid until the next piece.
func (c *Cluster) pieces(yield func(uniformRange) bool) {
	next := make([]int, len(c.Servers)) // in each log
	p, now := uniformRange{cells: make([]pieceCell, len(next))}, make([]pieceCell, len(next))
	for _, cut := range c.cuts() {
		for p.First = p.Last + 1; p.Last < cut; {
			last := min(c.cellsAt(p.Last+1, next, now), cut)
			if p.First <= p.Last && !slices.Equal(now, p.cells) {
				if !yield(p) {
					return
				}
				p.First = p.Last + 1
			}
			p.Last, p.cells, now = last, now, p.cells
		}
		if !yield(p) {
			return
		}
	}
}

// cuts returns the indexes at which a piece must end, in order.
func (c *Cluster) cuts() []uint64 {
	var cuts []uint64
	var end uint64
	for _, s := range c.Servers {
		end = max(end, s.Last.Index)
		cuts = append(cuts, s.Last.Index, s.Committed, s.snapshot.Index-1, s.snapshot.Index)
		for _, config := range s.configs {
			cuts = append(cuts, config.Index-1, config.Index)
		}
	}
	slices.Sort(cuts)
	return slices.DeleteFunc(slices.Compact(cuts), func(index uint64) bool { return index == 0 || index > end })
}

// cellsAt sets the cells for an index, and advances in the logs. It returns the last index up to
// which the cells surely stay the same, apart from cuts.
func (c *Cluster) cellsAt(index uint64, next []int, cells []pieceCell) (last uint64) {
	last = math.MaxUint64
	for i, s := range c.Servers {
		cells[i] = pieceCell{}
		if index <= s.snapshot.Index {
			cells[i] = pieceCell{in: InSnapshot, term: s.snapshot.Term}
		}
		if next[i] == len(s.log) {
			continue
		}
		e := s.log[next[i]]
		if e.Index > index {
			last = min(last, e.Index-1)
			continue
		}
		last = index
		next[i]++
		cells[i] = pieceCell{in: InLog, term: e.Term, like: i}
		for j, other := range c.Servers[:i] {
			if cells[j].in == InLog && cells[j].term == e.Term && (other.log[next[j]-1].Hash == e.Hash || index == 1 && sameBootstrap(s, other)) {
				cells[i].like = cells[j].like
				break
			}
		}
	}
	return last
}

// sameBootstrap reports whether a difference in entry 1 has no effect. Each server of Consul and
// Nomad writes its own, with the members in its own order. One that joins Vault writes the members
// of that moment, and later entries replace them.
func sameBootstrap(a, b *Server) bool {
	x, y := a.Store.Configurations, b.Store.Configurations
	return len(x) > 0 && len(y) > 0 && x[0].Index == 1 && y[0].Index == 1 &&
		(a.rejoined || b.rejoined || sameMembers(x[0].Members, y[0].Members) || len(x) > 1 && len(y) > 1 && x[1].Index == y[1].Index)
}
