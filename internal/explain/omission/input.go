package omission

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/replay/load"
	"raftscope/replay/save"
)

// Input has what a reader has found out about the files of a run. The zero value is an intact run without other branches.
type Input struct {
	IsDamaged      bool // anywhere before its end
	IsCut          bool // it ends inside a frame
	IsUnclosed     bool
	IsEmpty        bool
	IsAltered      bool // the events of an export do not match its digest
	Contradicts    bool // some events do not fit earlier ones
	DamagedServer  bool
	DamagedTrace   bool
	DamagedArchive bool

	Branch             int // that was read
	OtherBranches      []int
	UnreadableBranches bool
}

// Loaded returns what a loader knows about a recording.
func Loaded(p load.Progress) Input {
	places := len(p.Damage.Reasons())
	isOnlyCut := p.Damage.Cut && places == 1
	return Input{IsDamaged: places > 0 && !isOnlyCut, IsCut: p.Damage.Cut, IsUnclosed: !p.Complete}
}

// WithBranches adds the branches of an investigation. Readers only get the recorded one.
func (in Input) WithBranches(saved save.Investigation) Input {
	in.Branch = saved.Recorded
	in.OtherBranches = saved.Beyond(nil).Branches
	return in
}

// Omissions returns the worst flaw of the files, and then the branches that were not read.
func (in Input) Omissions() (all List) {
	flaw, isFlawed := in.worstFlaw()
	if isFlawed {
		all = append(all, flaw)
	}

	switch n := len(in.OtherBranches); {
	case n > 0:
		others := human.Pick(n, "branch ", "branches ") + human.JoinNumbers(in.OtherBranches)
		text := fmt.Sprintf("This covers branch %d, and leaves out %s. For another branch, resume the file, and save that branch.", in.Branch, others)
		all = append(all, Item{Kind: Branches, Text: text, Branches: in.OtherBranches})
	case in.UnreadableBranches && flaw.Kind != Damage:
		all = append(all, Item{Kind: Branches, Text: "The file can have other branches, which cannot be read."})
	}
	return all
}

func (in Input) worstFlaw() (_ Item, ok bool) {
	flaw := func(kind Kind, doubt, effect string) (Item, bool) {
		return Item{Kind: kind, Doubt: doubt, Text: human.Capital(doubt) + effect}, true
	}

	const lacksEvents = ", so events can be missing."
	switch {
	case in.IsDamaged:
		return flaw(Damage, "the recording is damaged", lacksEvents)
	case in.IsCut:
		return flaw(Cut, "the recording is damaged", ": its end is cut off.")
	case in.DamagedServer:
		return flaw(Damage, "the recording of a server is damaged", lacksEvents)
	case in.DamagedTrace:
		return flaw(Damage, "a trace has damaged lines", lacksEvents)
	case in.DamagedArchive:
		return flaw(Damage, "an archive is cut off or cannot be unpacked", ", so files can be missing.")
	case in.IsAltered:
		return flaw(Damage, "the events do not match their digest (if you have edited them, import them first)", ".")
	case in.Contradicts:
		return flaw(Damage, "some events contradict earlier ones", ", so they are left out.")
	case in.IsUnclosed:
		return flaw(Cut, "the recording was not closed", ", so its end can be missing.")
	case in.IsEmpty:
		return flaw(Cut, "the recording has no events", ".")
	}
	return Item{}, false
}
