package replay

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// applies prints what the logs of real servers cannot show: the commands and answers of a test, and the first wrong apply.
func (v *logsTable) applies() (text string) {
	var t human.Table
	t.Add(slices.Concat([]string{"entry", "command"}, v.names)...)
	commands := v.commands()
	for _, entry := range commands {
		t.Add(v.answerRow(entry)...)
	}
	if len(commands) > 0 {
		text = "\nWhat each FSM returned:\n" + t.String()
	}

	for _, b := range v.violationsSoFar() {
		if b.value.Reason.Cause == catalog.WrongApply {
			return text + "\n" + human.Sentence(human.Clean(b.value.Sentence)) + "\n"
		}
	}
	return text
}

// commands returns a copy of each entry with a recorded command that a log has had in one of the columns.
func (v *logsTable) commands() (all []*Machine) {
	if !v.t.inTest.Load() {
		return nil
	}

	for _, m := range v.ByKind(catalog.Entry) {
		if !m.isRaftEntry() {
			continue
		}
		_, isShown := slices.BinarySearch(v.indexes, m.key.Index)
		if isShown && v.Of(m).Text(catalog.AttrType) == catalog.TypeCommand && !m.OnlySize() {
			all = append(all, m)
		}
	}
	slices.SortStableFunc(all, func(a, b *Machine) int {
		return cmp.Or(cmp.Compare(a.key.Index, b.key.Index), cmp.Compare(a.key.Term, b.key.Term))
	})
	return slices.CompactFunc(all, SameEntry)
}

// answerRow returns an entry with its answers on each node. A replay only appears if it has another answer.
func (v *logsTable) answerRow(entry *Machine) []string {
	answers := map[string][]string{}
	for _, m := range v.Applies(entry) {
		answers[m.Node()] = append(answers[m.Node()], human.Clean(human.Clip(cmp.Or(m.Answer(), "?"), aboutMax)))
	}

	row := []string{entry.subject, human.Clean(human.Clip(entry.label, aboutMax))}
	for _, name := range v.names {
		row = append(row, cmp.Or(strings.Join(slices.Compact(answers[name]), ", then "), "-"))
	}
	return row
}
