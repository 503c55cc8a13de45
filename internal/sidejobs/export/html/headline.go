package html

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
)

// headline returns the worst item of the outcome, what led to it, and the totals. It has at least one text.
func (b *pageBuilder) headline(n *runScan) []string {
	if text := b.soleHeadline(n); text != "" {
		return append([]string{clean(text)}, n.Outcome.Omissions.Texts()...)
	}

	o := &n.Outcome
	all := []string{o.Totals(), o.Usual()}
	if worst, ok := o.Worst(); ok {
		all = []string{worst.Harm(), worst.Context(), o.Totals()}
	}
	if o.Failure != nil {
		all = o.Lines(1)
	}
	return cleanAll(slices.DeleteFunc(all, func(text string) bool { return text == "" }))
}

// soleHeadline returns the headline of a run whose writes are not recorded, or else "".
func (b *pageBuilder) soleHeadline(n *runScan) string {
	switch unrecorded := health.Unrecorded(b.v, n.Writes.OK).Line; {
	case b.v.Events() == 0:
		return "This recording has no events."
	case b.t.Derived():
		return narrate.HeadlineOf(b.v, b.v.Machine(sm.ID(n.pick.Operation.ID)).Machine).Text
	case len(n.Outcome.Items) > 0, n.Outcome.Failure != nil:
		return ""
	case unrecorded != "":
		return narrate.Sentence(b.v, unrecorded)
	case !b.t.Records().Roles && n.Outcome.Counts.All() == 0:
		return "This trace has " + human.Count(n.machines, "operation") + "."
	}
	return ""
}
