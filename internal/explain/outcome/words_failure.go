package outcome

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
)

// Lines words the failure, at most some items, and then the totals and the nodes. All are safe to print.
func (f *TestFailure) Lines(items int) []string {
	span := "Until then"
	switch {
	case f.Since > 0:
		span = "Since the last test that passed"
	case f.Kind == testfail.Noticed, f.Kind == testfail.Panicked:
		span = "Until its end"
	}

	var earlier []string
	for _, kind := range f.Earlier {
		earlier = append(earlier, kind.Topic())
	}
	before := narrate.Around("Before that, there were ", human.JoinAnd(earlier), ".")
	nodes := narrate.JoinSentences(f.Then.Test.atFailure(f.Failure), f.Then.aboutUnread())

	if len(f.Then.Items) == 0 {
		return []string{f.String(), narrate.JoinSentences(span+", raft did nothing notable.", f.Then.Totals(), before), nodes}
	}
	all := append([]string{f.String()}, f.Then.Lines(items)...)
	totals := &all[len(all)-1]
	if f.Since > 0 {
		*totals = span + ": " + *totals
	}
	*totals = narrate.JoinSentences(*totals, before, nodes)
	if f.Kind == testfail.Panicked {
		all[1] = narrate.JoinSentences("What follows may have happened after the panic, in the test's deferred calls.", all[1])
	}
	return all
}

// FailureHeadline words the failure of a test and its nodes. ok is false unless the view is at that moment.
func FailureHeadline(v replay.View) (_ narrate.Headline, ok bool) {
	f, ok := testfail.At(v)
	if !ok {
		return narrate.Headline{}, false
	}

	h := narrate.Headline{Text: f.String()}
	if e := testEndOf(v); e != nil {
		h.More = e.atFailure(f)
	}
	return h, true
}

func (e *TestEnd) atFailure(f testfail.Failure) string {
	if e.lateFailure > 0 {
		return e.describe("All nodes had stopped by then. Before that")
	}

	switch f.Kind {
	case testfail.Noticed:
		return e.describe("At the test's end")
	case testfail.Panicked: // the recorder sees it at a deferred Shutdown, or else after the last call
		return e.describe("During or after its deferred calls")
	}
	return e.describe("At the failure")
}
