package html

// mark is the class of the sign before a finding, a line of the story or a tree. Most signs are those of the cockpit.
type mark string

const (
	markNone    mark = "plain"
	markGood    mark = "good"
	markBad     mark = "bad"
	markRemoved mark = "removed"
	markLeader  mark = "leader"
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
	markLeader:  "★",
	markFault:   "◆",
	markWarning: "!",
	markOpen:    "…",
}
