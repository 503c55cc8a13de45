package grammar

// VerbClass says what the commands of a verb do to a cluster. Readers of a run ask for it instead of listing verbs.
type VerbClass uint8

// The classes.
const (
	UnknownClass    VerbClass = iota // a verb of a later release
	SetupClass                       // creates the cluster
	WaitClass                        // lets time pass
	BreakpointClass                  // decides where time stops
	QueryClass                       // reads events, and is not recorded
	NoteClass                        // adds a remark
	WorkClass                        // asks for what a healthy cluster does all day
	FaultClass                       // injects a fault
	RepairClass                      // ends a fault
	AdminClass                       // changes the members, the leader, the options or the data through raft
	EditClass                        // writes a node's files while its raft is down
)

// ClassOf returns the class of a verb, or of a line that begins with one.
func ClassOf(line string) VerbClass { return VerbIn(line).Class }

// Passive reports whether the cluster does the same with and without such a command.
func (c VerbClass) Passive() bool {
	return c == WaitClass || c == BreakpointClass || c == QueryClass || c == NoteClass
}
