package fault

type OpClass uint8

// The classes of operations.
const (
	Message OpClass = 1 + iota // a request or a response between two nodes
	Disk                       // an operation of a node's disk
	FSM                        // applying an entry to a node's state machine
)

// OpInfo describes an operation for rules.
type OpInfo struct {
	Class  OpClass
	Kind   string // of a message or a disk operation, as in package catalog
	Part   string // a narrower name of a disk operation, if there is one
	Node   string // where it happens; for a message, the sender of the request
	Peer   string // for a message, the receiver of the request
	Reads  bool   // the disk operation needs no space
	Answer bool   // the message is a response, from Peer to Node

	Entries int // how many entries the disk operation writes

	// Configuration means that an apply has no command. It has no result, so it cannot go wrong.
	Configuration bool

	// Hidden means that no machine shows the message. Rules do not hold it, because nobody could
	// see that.
	Hidden bool
}

// lane names the random stream of a rule for this link or node. Operations on one lane happen in a
// fixed order.
func (w OpInfo) lane() string {
	if w.Answer {
		return w.Peer + "<" + w.Node
	}
	return w.Node + ">" + w.Peer
}

// involves reports whether a node takes part in the operation.
func (w OpInfo) involves(node string) bool { return w.Node == node || w.Peer == node }

// Pattern selects operations. Empty fields match everything.
type Pattern struct {
	Class   OpClass // required
	Kind    string
	Node    string
	Peer    string
	Answers bool // match responses instead of requests
}

func (p Pattern) matches(w OpInfo) bool {
	return p.Class == w.Class && p.Answers == w.Answer &&
		(p.Kind == "" || p.Kind == w.Kind || p.Kind == w.Part) && (p.Node == "" || p.Node == w.Node) && (p.Peer == "" || p.Peer == w.Peer)
}
