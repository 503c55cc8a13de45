package planted

import (
	"encoding/json"
	"errors"
	"io"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

const (
	halfRead   flaw = "upgrade-half"    // the new release drops a field of an old snapshot
	newMeaning flaw = "upgrade-meaning" // it gives a command another effect
	newAnswer  flaw = "upgrade-answer"  // it gives a command another answer
	newFormat  flaw = "upgrade-format"  // the old release cannot read its snapshots
)

// Upgrades returns apps whose releases are each correct, but do not fit together.
func Upgrades() []Bug {
	differs := []string{"state-machine-safety"}
	return []Bug{
		{upgrade(halfRead), differs, "Issued"},
		{upgrade(newMeaning), differs, "Counts["},
		{upgrade(newAnswer), []string{"same-answer"}, "Apply returns"},
		{upgrade(newFormat), []string{"snapshot-restores"}, "runs App.Old, with App.New on"},
	}
}

// CorrectUpgrade returns an app whose releases have different types and snapshots.
func CorrectUpgrade() app.App { return upgrade("upgrade") }

func upgrade(f flaw) app.App {
	a := inMemory(f)
	a.Old = func(node, _ string) (raft.FSM, error) { return previous{newMemory(f, node)}, nil }
	a.New = func(node, _ string) (raft.FSM, error) { return current{newMemory(f, node)}, nil }
	a.State = func(fsm raft.FSM) any { return fsm.(interface{ state() data }).state() }
	return a
}

func (m *memory) state() data { return m.data }

// versioned is a snapshot of either release. The previous one writes no version.
type versioned struct {
	data
	Version int `json:",omitempty"`
}

type previous struct{ *memory }

func (p previous) Restore(r io.ReadCloser) error {
	var v versioned
	if err := json.NewDecoder(r).Decode(&v); err != nil {
		return err
	}
	if v.Version > 0 && p.flaw == newFormat {
		return errors.New("unknown version")
	}
	p.data = v.data
	return nil
}

type current struct{ *memory }

func (c current) Apply(log *raft.Log) any {
	answer := c.memory.Apply(log)
	switch cmd := parse(log.Data); {
	case cmd.op == "add" && c.flaw == newMeaning:
		c.data.Counts[cmd.key] = min(c.data.Counts[cmd.key], 10)
	case cmd.op == "del" && c.flaw == newAnswer:
		return "deleted"
	}
	return answer
}

func (c current) Snapshot() (raft.FSMSnapshot, error) {
	s, err := c.memory.Snapshot()
	return snapshot{versioned{s.(snapshot).value.(data), 2}}, err
}

func (c current) Restore(r io.ReadCloser) error {
	var v versioned
	if err := json.NewDecoder(r).Decode(&v); err != nil {
		return err
	}
	if v.Version == 0 && c.flaw == halfRead {
		v.Issued = 0
	}
	c.data = v.data
	return nil
}
