package prompt

import (
	"raftscope/internal/sidejobs/export/markdown"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
)

// ReportArgs says to which file a report goes.
type ReportArgs struct {
	File  string // ends in .md; empty: a name like that of the run
	Force bool   // replace existing files
}

// ReadReport reads [FILE] [force].
func ReadReport(r *grammar.Reader) (c ReportArgs) {
	const expected = "a file that ends in " + markdown.End

	file := r.Peek()
	r.OfferFree(file, words.AnyText)
	force := func() bool {
		c.Force = r.Word(forceWord, "replace existing files")
		return c.Force
	}
	switch {
	case force() || r.Done():
	case markdown.IsPage(file.Text):
		c.File = takeFile(r)
		force()
	case markdown.IsPage(r.PeekSecond().Text):
		r.Fail(file, expected+". "+inQuotes(file, r.PeekSecond()))
	default:
		r.Fail(file, expected)
	}
	return c
}
