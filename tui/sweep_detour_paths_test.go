package tui

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// keyPath is a series of keys from the README or docs/start, with what the user wants from it.
type keyPath struct {
	name string
	keys string               // see repeatedKeys and watchTimes
	goal func(*follower) bool // the events have it, and the screen shows it

	again   string   // what the user presses once an obstacle is gone. It never injects anything again
	excuses []excuse // those that only fit this goal
	shared  int      // so many presses are those of an earlier path, which has their detours
	saves   bool     // it writes to the working directory
}

var keyPaths = []keyPath{
	{
		name: "step", keys: "w enter s…answer", goal: seesWriteSucceed,
		again: "s…answer", excuses: []excuse{ownFault},
	},
	{
		name: "finish", keys: "w enter s f [ end", goal: seesWriteSucceed,
		again: "f", excuses: []excuse{ownFault, branched},
	},
	{
		name: "truncate-f", keys: "w enter s s s s X enter f", goal: seesWriteTruncated,
		again: "f", excuses: []excuse{otherChoice, healed},
	},
	{
		name: "truncate-s", keys: "w enter s s s s X enter s…verdict", goal: seesWriteTruncated,
		again: "s…verdict", shared: 8, excuses: []excuse{otherChoice, healed},
	},
	{
		name: "truncate-late", keys: "w enter f X enter f", goal: seesWriteTruncated,
		again: "f", shared: 2, excuses: []excuse{otherChoice, healed},
	},
	{
		name: "browse", keys: "w enter s j…disk enter i i", goal: seesDiskWrite,
		again: "j…disk enter", excuses: []excuse{tooEarly, wentUp},
	},
	{
		name: "browse-back", keys: "w enter s j…disk enter backspace", goal: seesTreeOfWrite,
		shared: 7,
	},
	{
		name: "browse-list", keys: "w enter s j…disk enter d enter", goal: seesDiskWrite,
		again: "j…disk enter", shared: 7,
	},
	{
		name: "hold", keys: "w enter s j…disk enter H s", goal: seesDiskWriteHeld,
		shared: 7, excuses: []excuse{released, heldNothing},
	},
	{
		name: "replay", keys: "w enter f q s", goal: hasSavedTheRun,
		shared: 3, saves: true, excuses: []excuse{discarded},
	},
	{
		name: "load-fault", keys: "L 2 blink x c watch space", goal: seesFaultUnderLoad,
		again: "watch", excuses: []excuse{otherPane},
	},
	{
		name: "load-open", keys: "L 2 watch space g enter", goal: seesWriteOfLoad,
		again: "g enter", shared: 3, excuses: []excuse{otherPane, wentHome},
	},
	{
		name: "load-truncate", keys: "L 1 blink X enter watch…verdict", goal: seesTruncationUnderLoad,
		again: "watch…verdict", excuses: []excuse{otherPane, healed},
	},
}

// sees reports whether the screen matches a pattern.
func (f *follower) sees(pattern string) bool {
	return regexp.MustCompile(pattern).MatchString(f.seen())
}

// write returns the first write that the user has sent, or the zero view.
func (f *follower) write() replay.MachineView {
	v := f.at()
	for _, m := range v.ByKind(catalog.Exec) {
		if v.Client(m) == 0 {
			return v.Of(m)
		}
	}
	return replay.MachineView{}
}

// outcome returns that of the user's write.
func (f *follower) outcome() replay.Outcome {
	if !f.write().Known() {
		return replay.Outcome{}
	}
	return f.at().Outcome(f.write().Machine)
}

func seesWriteSucceed(f *follower) bool { return f.outcome().Told == "ok" && f.sees(`client +ok`) }

func seesWriteTruncated(f *follower) bool {
	return f.outcome().Fate == replay.FateTruncated && f.seesRemovalBy(f.write().Node())
}

// seesRemovalBy reports whether a node has truncated its log, and a screen has said so.
func (f *follower) seesRemovalBy(node string) bool {
	v := f.at()
	saysSo := node + `(( and n\d)? removed| has truncated| heard from n\d, it removed)`
	return facts.IsIn(v.Newest(catalog.Truncate, node), catalog.Done) && f.saw(saysSo)
}

// seesChosenTruncation reports whether what the menu of X has promised is truncated.
func (f *follower) seesChosenTruncation() bool {
	v := f.at()
	for _, m := range v.ByKind(catalog.Exec) {
		if narrate.LabelOf(v, m).What == f.chosen {
			return v.Outcome(m).Fate == replay.FateTruncated && f.seesRemovalBy(m.Node())
		}
	}
	return slices.ContainsFunc(v.Nodes(), func(node string) bool {
		return (f.chosen == node || f.chosen == anyNode) && f.seesRemovalBy(node)
	})
}

func seesDiskWrite(f *follower) bool {
	return facts.IsKind(f.subject(), catalog.Append) && f.subject().Node() == f.write().Node() && f.sees(`all › .*disk write`)
}

func seesDiskWriteHeld(f *follower) bool {
	disk := f.at().Newest(catalog.Append, "n2")
	return disk.IsHeld() && !f.outcome().Answered && f.sees(`n2 .*◆ write of 3 held`)
}

func seesTreeOfWrite(f *follower) bool {
	return f.subject().Machine == f.write().Machine && f.sees(`└ proposal`)
}

func hasSavedTheRun(f *follower) bool {
	files, _ := filepath.Glob("*.rsc")
	return len(files) == 1 && digestOf(readSource(f.t, files[0]).Timeline) == f.digest()
}

// seesLoad reports whether clients have written, and the screen has the live view.
func (f *follower) seesLoad() bool {
	return f.at().RunningClients() > 0 && f.at().Calls() > 1 && f.sees(`load \d+/s`) && f.sees(`p99`)
}

func seesFaultUnderLoad(f *follower) bool {
	return f.seesLoad() && slices.ContainsFunc(f.actions(), func(action string) bool {
		words := strings.Fields(action)
		mark, isFault := map[string]string{"crash": "✗ crashed", "cut": "◆ cut off"}[words[0]]
		return isFault && f.sees(words[1]+" .*"+mark)
	})
}

func seesWriteOfLoad(f *follower) bool {
	return facts.IsKind(f.subject(), catalog.Exec) && f.at().Client(f.subject().Machine) > 0 && f.sees(`client +(ok|error|no response)`)
}

func seesTruncationUnderLoad(f *follower) bool { return f.seesLoad() && f.seesChosenTruncation() }
