package probe

import (
	"bytes"
	"strconv"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// entrySubject returns the subject of an entry's machine.
func entrySubject(term, index uint64) string {
	return catalog.Position{Term: term, Index: index}.String()
}

// rangeSubject returns the subject of an operation on a range of entries.
func rangeSubject(first, last uint64) string { return catalog.Range{First: first, Last: last}.String() }

func typeName(t raft.LogType) string {
	switch t {
	case raft.LogCommand:
		return catalog.TypeCommand
	case raft.LogNoop:
		return catalog.TypeNoOp
	case raft.LogBarrier:
		return catalog.TypeBarrier
	case raft.LogConfiguration, raft.LogAddPeerDeprecated, raft.LogRemovePeerDeprecated:
		return catalog.TypeConfiguration
	default:
		return t.String()
	}
}

// Log is what a probe needs to know about a raft.Log.
type Log struct {
	catalog.Position
	Type    raft.LogType
	Bytes   int                 // of its data
	Label   string              // of a command
	Hash    string              // of its data, if a test has recorded that
	Members *raft.Configuration // of a configuration entry that can be decoded
	Exec    int64               // the number of the write that it comes from, or zero
	Apply   *Apply              // the call that it comes from, on the leader

	modeled int // of Bytes
}

// SizeLabel returns the label of a command that nobody has described.
func SizeLabel(bytes int) string {
	return catalog.Label{Form: catalog.LabelSize, Bytes: uint64(bytes)}.String()
}

func (p *Probe) logOf(log *raft.Log) Log {
	l := Log{Term: log.Term, Index: log.Index, Type: log.Type, Bytes: tap.Size(log), Exec: ordinal(log.Extensions)}
	l.modeled = l.Bytes - len(log.Data)
	switch c := configOf(log); {
	case c != nil:
		l.Members = &c.Configuration
	case log.Type != raft.LogCommand:
	case p.opt.Describe != nil:
		l.Label = p.opt.Describe(log.Data)
	default:
		l.Label = SizeLabel(l.Bytes)
	}
	return l
}

// bornEntry creates the machine of an entry. p.mu is held.
func (p *Probe) bornEntry(log *Log, state sm.State, cause *sm.Machine, role string) *entry {
	label := log.label()
	e := p.unused.new(log)
	if log.Members != nil {
		e.config = &indexedConfig{*log.Members, log.Index}
		label = catalog.Label{Form: catalog.LabelConfiguration, Text: ConfigText(e.config.Configuration)}.String()
	}
	e.machine = p.opt.Buffer.BornOf(cause, role, catalog.Entry, state, laneMain, entrySubject(log.Term, log.Index), label)
	log.describe(e.machine)
	return e
}

func (log *Log) label() string {
	if log.Type != raft.LogCommand {
		return typeName(log.Type)
	}
	return log.Label
}

// describe gives a new machine the attributes of an entry.
func (log *Log) describe(m *sm.Machine) {
	m.AttrText(catalog.AttrType, typeName(log.Type))
	showBytes(m, int64(log.Bytes), int64(log.modeled))
	if log.Hash != "" {
		m.AttrText(catalog.AttrCommandHash, log.Hash)
	}
	if log.Exec > 0 {
		m.Attr(catalog.AttrExec, log.Exec)
	}
}

// entryBlock allocates entries together. A backlog can have half a million, and the garbage collector reaches them in the
// random order of a map. One by one, each would be a cache miss.
type entryBlock []entry

func (b *entryBlock) new(log *Log) *entry {
	if len(*b) == 0 {
		*b = make(entryBlock, 64)
	}
	e := &(*b)[0]
	*b = (*b)[1:]
	e.term, e.index, e.exec = log.Term, log.Index, log.Exec
	return e
}

// Files returns a probe for the files of a stopped node. Only LoadedUntracked and Loaded may be called.
func Files(b *sm.Buffer, describe func([]byte) string, untracked *Untracked) *Probe {
	return &Probe{opt: Options{Buffer: b, Describe: describe, Untracked: untracked}, mu: instantMutex{buffer: b}, entries: newEntryTable(b)}
}

// Loaded reports an entry that was on disk when the node started. Call it for each entry, in order,
// before raft.NewRaft.
func (p *Probe) Loaded(log *raft.Log) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.load(p.logOf(log))
}

// load adds an entry that was on the disk before the probe began. p.mu is held.
func (p *Probe) load(log Log) {
	e := p.bornEntry(&log, catalog.EntryStored, nil, "")
	e.machine.Attr(catalog.AttrLoaded, 1)
	p.keep(e)
	if log.Index > p.config.Index && !p.recovering { // otherwise a snapshot has a newer one
		p.adoptFoundConfig(e.config)
	}
}

// keep adds e to the log. p.mu is held.
func (p *Probe) keep(e *entry) {
	p.entries.put(e)
	p.last = max(p.last, e.index)
	if p.first == 0 || e.index < p.first {
		p.first = e.index
	}
}

// forget removes the entries from first to last and moves them to the given state. p.mu is held.
func (p *Probe) forget(first, last uint64, state sm.State) {
	p.forgetUntracked(first, last)
	p.between(first, last, func(e *entry) {
		e.machine.Move(state)
		p.entries.remove(e.index)
	})
	switch {
	case p.entries.len() == 0:
		p.first, p.last = 0, 0
	case first <= p.first:
		p.first = p.last
		for i := range p.entries.indexes { // not last+1, because an installed snapshot can leave a gap
			p.first = min(p.first, i)
		}
	default:
		p.last = first - 1
	}
}

func (e *entry) commit() {
	if e.machine.State() == catalog.EntryStored {
		e.machine.Move(catalog.EntryCommitted)
	}
	if e.apply != nil && e.apply.machine.State() == catalog.ApplyReplicating {
		e.apply.machine.Move(catalog.ApplyCommitted)
	}
	e.apply = nil // not needed anymore, and the entry stays in memory
	e.change.committed()
}

// Extension returns the Log.Extensions of the write with this number. With it, other nodes know which client call an
// entry comes from.
func Extension(ordinal int) []byte { return []byte(tap.WritePrefix + strconv.Itoa(ordinal)) }

// ordinal returns the number in the result of Extension, or zero.
func ordinal(ext []byte) int64 {
	const digitsMax = 19
	ext, _ = tap.CutSize(ext)
	digits, found := bytes.CutPrefix(ext, []byte(tap.WritePrefix))
	if !found || len(digits) > digitsMax {
		return 0
	}
	n, err := strconv.ParseInt(string(digits), 10, 64)
	if err != nil {
		return 0
	}
	return max(n, 0)
}
