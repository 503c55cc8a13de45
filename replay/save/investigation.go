package save

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/window"
	"raftscope/sm"
)

const (
	// BranchesMax is how many branches a cockpit can have.
	BranchesMax = 99

	investigationVersion  = 1
	investigationBytesMax = 4 << 20
	journalBytesMax       = 256 << 20 // of all branches
)

// Investigation is what a user has in the cockpit: branches, notes, breakpoints, the view and the moment. The zero
// value means that a file has only events.
type Investigation struct {
	Recorded int      `json:"recorded"` // the branch that readers of the run see
	Current  int      `json:"current"`  // the branch on the screen
	View     int      `json:"view"`
	Branches []Branch `json:"branches"` // by number

	Scenario Scenario `json:"scenario,omitzero"`

	Commands *int `json:"commands,omitempty"` // how many in the recorded branch act on the cluster. Only a kept copy counts them
}

// Branch is one run of an investigation, and where the user is in it.
type Branch struct {
	Number    int          `json:"number"`
	Parent    int          `json:"parent,omitempty"`
	Fork      notes.Moment `json:"fork,omitzero"`
	Undone    bool         `json:"undone,omitempty"`    // it began with an undo
	Recording bool         `json:"recording,omitempty"` // it had no cluster, so its breakpoints are not among its commands
	End       notes.Moment `json:"end"`

	Cursor *notes.Moment `json:"cursor,omitempty"` // nil: at the end
	Focus

	Notes   notes.List     `json:"notes,omitempty"`
	Expects []notes.Note   `json:"expects,omitempty"` // their texts are conditions
	Breaks  []breaks.State `json:"breaks,omitempty"`  // of the investigation. In files of 0.4.0, they differ from branch to branch
	Typed   []Typed        `json:"typed,omitempty"`
	Misfits []Misfit       `json:"misfits,omitempty"`
	Cluster *Cluster       `json:"cluster,omitempty"` // nil if it had no running one, and in files up to 0.5.0

	Progress *Progress `json:"progress,omitempty"` // nil if it does not follow the scenario

	Run     replay.View     `json:"-"` // its newest moment; zero in a file that was just read, and for a branch that is missing
	DiskRun *window.DiskRun `json:"-"` // its events, if a cockpit has unloaded its run
	Journal []byte          `json:"-"` // its commands; nil for the recorded branch, and if they are unknown
	Serial  int64           `json:"-"` // identifies its run in a cockpit, whether that is read or not; 0 elsewhere

	stored  *storedBranch // its events in a file, or nil
	written uint64        // the number of its last event in that file, if that is after End
}

// Cluster is what the process of a branch has reported last. With it, the branch needs no process until the user acts.
type Cluster struct {
	Rules  []grammar.RuleState `json:"rules,omitempty"`
	Breaks []breaks.State      `json:"breaks,omitempty"`

	// Unreported means that the cluster was still resuming. The branch can continue, but the other fields may be outdated.
	Unreported bool `json:"unreported,omitempty"`
}

// clean makes the texts from a file safe to print.
func (c *Cluster) clean() {
	for i := range c.Rules {
		c.Rules[i].Text = human.Clean(c.Rules[i].Text)
	}
}

// Focus is what the user looks at in a branch.
type Focus struct {
	Subject  sm.ID  `json:"subject,omitempty"` // 0: the user has chosen none
	Selected sm.ID  `json:"selected,omitempty"`
	Node     string `json:"node,omitempty"` // the selected one
}

// Typed is a command in the user's words, like "kill leader". The events from position From up to To, which is not included,
// have the standard commands that it stood for.
type Typed struct {
	From   int    `json:"from"`
	To     int    `json:"to"`
	Text   string `json:"text"`
	Picked bool   `json:"picked,omitempty"` // from a menu, so the user chose its nodes for their roles and not for their names
}

// Misfit is the first command that did something else when a branch was repeated with other options.
type Misfit struct {
	Event int    `json:"event"`          // its position in the new run
	Text  string `json:"text"`           // a sentence
	Of    int    `json:"of,omitempty"`   // the branch that was repeated
	Fair  string `json:"fair,omitempty"` // options with which all commands of that branch fit, if any are known
}

// InvestigationOf returns the investigation of a single run.
func InvestigationOf(run replay.View) Investigation {
	return Investigation{Recorded: 1, Current: 1, Branches: []Branch{{Number: 1, End: notes.MomentOf(run), Run: run}}}
}

// Clone returns a copy whose branches can be changed.
func (v Investigation) Clone() Investigation {
	v.Branches = slices.Clone(v.Branches)
	return v
}

// Main returns the recorded branch, or the zero Branch.
func (v Investigation) Main() Branch { return v.Branch(v.Recorded) }

// Notes returns the notes of all branches.
func (v Investigation) Notes() (all notes.List) {
	for _, b := range v.Branches {
		all = append(all, b.Notes...)
	}
	return all.With()
}

// index returns the position of a branch, or -1.
func (v Investigation) index(number int) int {
	return slices.IndexFunc(v.Branches, func(b Branch) bool { return b.Number == number })
}

// Branch returns the branch with a number, or the zero Branch.
func (v Investigation) Branch(number int) Branch {
	if i := v.index(number); i >= 0 {
		return v.Branches[i]
	}
	return Branch{}
}

// Only returns the investigation of one branch, which becomes the first one.
func (v Investigation) Only(number int) Investigation {
	b := v.Branch(number).inPlaceOf(Branch{Number: 1})
	b.Journal = nil
	return Investigation{Recorded: 1, Current: 1, View: v.View, Branches: []Branch{b}, Scenario: v.Scenario}
}

// inPlaceOf returns the branch with the number and the origin of another one.
func (b Branch) inPlaceOf(other Branch) Branch {
	b.Number, b.Parent, b.Fork, b.Undone = other.Number, other.Parent, other.Fork, other.Undone
	return b
}

// WithoutEvents returns the branch with nothing but its journal to give its events.
func (b Branch) WithoutEvents() Branch {
	b.Run = replay.View{}
	b.DiskRun = nil
	b.stored = nil
	return b
}

// Empty reports whether the branch is only a moment of its parent, as after an undo.
func (b Branch) Empty() bool { return b.Parent != 0 && b.End.Seq == b.Fork.Seq }

// Redacted returns what a recording with a limited payload may store. Commands, conditions and a scenario's comments can
// contain keys and values.
func (v Investigation) Redacted() Investigation {
	v = v.Only(v.Recorded)
	b := &v.Branches[0]
	b.Breaks, b.Expects, b.Typed, b.Misfits = nil, nil, nil, nil
	b.Cluster = nil
	v.Scenario, b.Progress, b.Notes = Scenario{}, nil, b.Notes.Own()
	return v
}

var errLongJournals = fmt.Errorf("the commands of the branches take more than %d MiB", journalBytesMax>>20)

// Frame returns the frame with everything except the journals and the events. It supersedes the earlier ones in a file.
func (v Investigation) Frame() ([]byte, error) {
	payload, _ := json.Marshal(v) // only numbers and strings
	if len(payload) > investigationBytesMax {
		return nil, errLargeInvestigation
	}
	return wire.NewFrame(wire.FrameInvestigation, investigationVersion, payload)
}

var errLargeInvestigation = fmt.Errorf("the notes and breakpoints of all branches take more than %d MiB", investigationBytesMax>>20)

// parseInvestigation reads the payload of a frame. Its moments and machines can still be any numbers.
func parseInvestigation(version uint32, payload []byte) (Investigation, error) {
	var stored struct {
		Investigation
		Branches [BranchesMax]Branch `json:"branches"` // a slice could take a hundred times the size of its JSON
	}
	switch {
	case version != investigationVersion:
		return Investigation{}, errors.New("they need a newer raftscope")
	case len(payload) > investigationBytesMax:
		return Investigation{}, errLargeInvestigation
	case json.Unmarshal(payload, &stored) != nil:
		return Investigation{}, errDamagedAttachment
	}
	v, last := stored.Investigation, 0
	v.Scenario.Name = human.Clean(v.Scenario.Name)
	for _, b := range stored.Branches {
		if b.Number == 0 {
			break
		}
		if b.Number <= last || b.Parent >= b.Number || len(b.Breaks) > breaks.Max {
			return Investigation{}, errDamagedAttachment
		}
		var err error
		if b.Notes, err = notes.Clean(b.Notes); err != nil {
			return Investigation{}, err
		}
		if v.Scenario.Text == "" {
			b.Notes = b.Notes.Detached()
		}
		if b.Cluster != nil {
			b.Cluster.clean()
		}
		v.Branches, last = append(v.Branches, b), b.Number
	}
	if v.Main().Number == 0 {
		return Investigation{}, errDamagedAttachment
	}
	return v, nil
}
