package html

// signClass is the class of the sign before a finding or a tree, or in the overview. Most signs are those of the cockpit.
type signClass string

const (
	markNone    signClass = "plain"
	markGood    signClass = "good"
	markBad     signClass = "bad"
	markRemoved signClass = "removed"
	markFault   signClass = "fault"
	markOpen    signClass = "open"
	markWarning signClass = "odd"
)

// Sign returns the character of a mark.
func (m signClass) Sign() string {
	return signs[m]
}

var signs = map[signClass]string{
	markGood:    "✓",
	markBad:     "✗",
	markRemoved: "✂\ufe0e", // the cockpit has ×, which looks like ✗ in a browser
	markFault:   "◆",
	markWarning: "!",
	markOpen:    "…",
}
