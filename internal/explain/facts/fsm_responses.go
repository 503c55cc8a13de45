package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// FSMResponse is what the state machines of some nodes have returned for an entry of a test.
type FSMResponse struct {
	Text  string
	Nodes []string // sorted

	// What all of these nodes had done before, in the life in which they answered.
	Restarted, Restored bool

	hash string
}

// DifferentAnswers returns the answers for an entry so far, the most common first. It returns nil unless there are several.
// entry is like that of replay.View.Applies.
func DifferentAnswers(v replay.View, entry *replay.Machine) (all []FSMResponse) {
	if !v.Records().FSMResults {
		return nil
	}
	applies := v.Applies(entry)
	i := slices.IndexFunc(applies, IsOtherAnswer)
	if i < 0 {
		return nil
	}
	other := applies[i]

	for _, m := range applies {
		if m.Answer() != "" && m.Text(catalog.AttrCommandHash) == other.Text(catalog.AttrCommandHash) {
			all = withAnswer(all, answerOf(v, m))
		}
	}
	if len(all) == 1 { // a long run has forgotten the first one
		first := FSMResponse{Text: other.Text(catalog.AttrFirstAnswer), Nodes: []string{other.Text(catalog.AttrFirstNode)}}
		return []FSMResponse{first, all[0]}
	}
	slices.SortStableFunc(all, func(a, b FSMResponse) int { return len(b.Nodes) - len(a.Nodes) })
	return all
}

// IsOtherAnswer reports whether an apply has returned something else than the first apply of its entry.
func IsOtherAnswer(apply replay.MachineView) bool {
	return apply.Answer() != "" && apply.Text(catalog.AttrFirstNode) != ""
}

func answerOf(v replay.View, apply replay.MachineView) FSMResponse {
	then := v.Timeline().At(SetAt(apply, catalog.AttrAnswerHash))
	restore := then.Newest(catalog.Restore, apply.Node())
	return FSMResponse{
		Text:      apply.Answer(),
		Nodes:     []string{apply.Node()},
		Restarted: apply.Life() > 1,
		Restored:  IsIn(restore, catalog.Done) && restore.Life() == apply.Life(),
		hash:      apply.Text(catalog.AttrAnswerHash),
	}
}

// withAnswer adds the answer of one node.
func withAnswer(all []FSMResponse, a FSMResponse) []FSMResponse {
	i := slices.IndexFunc(all, func(old FSMResponse) bool { return old.hash == a.hash })
	if i < 0 {
		return append(all, a)
	}

	same := &all[i]
	same.Nodes = slices.Compact(slices.Sorted(slices.Values(append(same.Nodes, a.Nodes...))))
	same.Restarted = same.Restarted && a.Restarted
	same.Restored = same.Restored && a.Restored
	return all
}

// IsTest reports whether "raftscope go test" has recorded a run.
func IsTest(v replay.View) bool {
	return v.Timeline().Joined() && slices.ContainsFunc(v.Nodes(), func(node string) bool {
		life := v.Newest(catalog.Node, node)
		return life.Known() && life.Number(catalog.AttrTest) != 0
	})
}

// PanicOf returns the panic in a life of a real server. life may be the zero view.
func PanicOf(life replay.MachineView) (_ catalog.Panic, ok bool) {
	if !life.Known() {
		return catalog.Panic{}, false
	}
	return catalog.ParsePanic(life.Text(catalog.AttrPanic))
}

// ApplyError returns the error that a real server's state machine has returned for a write, or "".
func ApplyError(v replay.View, write replay.MachineView) string {
	if !v.Records().FSMResults {
		return ""
	}
	return write.Text(catalog.AttrResult)
}
