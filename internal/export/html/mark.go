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
	switch m {
	case markGood:
		return "✓"
	case markBad:
		return "✗"
	case markRemoved:
		return "✂\ufe0e" // the cockpit has ×, which looks like ✗ in a browser
	case markLeader:
		return "★"
	case markFault:
		return "◆"
	case markWarning:
		return "!"
	case markOpen:
		return "…"
	}
	return ""
}
