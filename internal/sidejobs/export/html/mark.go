package html

// mark is the class of the sign before a finding or a tree, or in the overview. Most signs are those of the cockpit.
type mark string

const (
	markNone    mark = "plain"
	markGood    mark = "good"
	markBad     mark = "bad"
	markRemoved mark = "removed"
	markFault   mark = "fault"
	markOpen    mark = "open"
	markWarning mark = "odd"
)

// Sign returns the character of a mark.
func (m mark) Sign() string {
	return signs[m]
}

var signs = map[mark]string{
	markGood:    "✓",
	markBad:     "✗",
	markRemoved: "✂\ufe0e", // the cockpit has ×, which looks like ✗ in a browser
	markFault:   "◆",
	markWarning: "!",
	markOpen:    "…",
}
