package cluster

import (
	"fmt"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/app"
	"raftscope/engine/internal/fault"
	"raftscope/engine/kv"
	"raftscope/internal/stores/evidence"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// builtInApp is the application of package kv, on raft-boltdb.
type builtInApp struct{}

func (builtInApp) machine(l *life) appMachine {
	l.store = kv.New()
	return &kvMachine{Store: l.store, life: l}
}

func (builtInApp) scratch(*node) (raft.FSM, func(), error) { return kv.New(), func() {}, nil }

func (b builtInApp) openLog(l *life) error {
	file, err := b.openStoppedLog(l.node)
	if err == nil {
		l.log = l.world.withTail(l.node, file)
	}
	return err
}

func (builtInApp) openStoppedLog(n *node) (nodeLog, error) {
	db, err := n.openLog()
	if err != nil {
		return nil, HostError{err}
	}
	return boltLog{db}, nil
}

func (builtInApp) openSnapshots(l *life, log hclog.Logger) (raft.SnapshotStore, error) {
	snaps, err := l.node.syncs.Snapshots(l.node.dir, log)
	if err != nil {
		return nil, HostError{err}
	}
	return hostSnapshots{snaps, l.world, l.node}, nil
}

func (builtInApp) borrowSnapshots(w *World, n *node) (raft.SnapshotStore, func(), error) {
	snaps, err := n.syncs.Snapshots(n.dir, hclog.NewNullLogger())
	if err != nil {
		return nil, nil, HostError{err}
	}
	return hostSnapshots{snaps, w, n}, func() {}, nil
}

// describe returns the label of a command entry. A command of another application shows the text
// in its beginning, and a hash that tells it from others.
func (builtInApp) describe(data []byte) string {
	ws, err := kv.Decode(data)
	if err == nil {
		return ws.String()
	}
	const shown = 60 // characters
	text := evidence.Printable(data, shown)
	if text == "" || unicode.IsLetter(rune(text[0])) && text[0] < utf8.RuneSelf {
		text = `"` + text + `"` // it must not look like one of our labels
	}
	return fmt.Sprintf("%s (%d B, %s)", text, len(data), kv.Sum(string(data))[:8])
}

func (builtInApp) adapt(call grammar.Command, _ *fault.RandomStream) (grammar.Command, error) {
	return call, nil
}

func (builtInApp) refuses(cmd grammar.Command) error { return grammar.Cluster{}.Refuses(cmd) }

func (builtInApp) firstRelease() app.Release { return app.Current }

// boltLog is raft-boltdb as a nodeLog. Closing it writes nothing.
type boltLog struct{ *raftboltdb.BoltStore }

func (boltLog) IsMonotonic() bool { return false }
func (boltLog) Kill()             {}

// kvMachine is the appMachine of builtInApp. Its data on disk is in data.go.
type kvMachine struct {
	*kv.Store
	life *life

	keepsData bool   // it has read its data from the disk, and will write it back
	reached   uint64 // the highest entry whose change is in the data
}

func (s *kvMachine) Offers() (batches, configurations bool) { return s.life.world.cfg.Batching, true }

func (s *kvMachine) apply(logs []*raft.Log, outcome fault.Outcome, err error) []any {
	responses := make([]any, len(logs))
	for i, log := range logs {
		s.reached = max(s.reached, log.Index)
		switch {
		case log.Type == raft.LogConfiguration:
			s.Store.StoreConfiguration(log.Index, raft.DecodeConfiguration(log.Data))
		case outcome == fault.Failed:
			s.Skip(log)
			responses[i] = fmt.Errorf("apply entry %d/%d: %w", log.Term, log.Index, err)
		case outcome == fault.Corrupted:
			responses[i] = s.Corrupt(log)
		default:
			responses[i] = s.Apply(log)
		}
	}
	return responses
}

func (s *kvMachine) StoreConfiguration(index uint64, c raft.Configuration) {
	s.reached = max(s.reached, index)
	s.Store.StoreConfiguration(index, c)
}

func (s *kvMachine) Annotate(m *sm.Machine, _ uint64) { m.AttrText(catalog.AttrHash, s.Hash()) }

// Kill loses nothing, because an entry is durable as soon as it is applied.
func (s *kvMachine) Kill() {}
