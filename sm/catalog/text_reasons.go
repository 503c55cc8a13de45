package catalog

import "strings"

// This file has the types of AttrReason and AttrHeldBy. Their texts are file format: see wordingTable.

// RejectionCause says why a node rejected a request. It is zero for an unknown text.
type RejectionCause uint8

// The causes of a Rejection, with the fields that they use.
const (
	RejectOlderTerm   RejectionCause = 1 + iota // Asked is older than Term; Text is the node
	RejectStoreFailed                           // Text is the error
	RejectUnexplained                           // raft gave no reason

	RejectLogEnds       // the previous entry, Index, comes after Last
	RejectLogBegins     // the previous entry, Index, comes before First
	RejectPrevDiffers   // the previous entry, Index, has Term instead of Asked
	RejectPrevCompacted // the previous entry, Index, is only in the snapshot; First is 0 if the log is empty
	RejectCompacted     // the same for an entry of the request
	RejectMissing       // the store lacks the entry Index of the request, although raft has stored it

	RejectVoted     // the disk has a vote for Text in this term; a repeated request that is granted has this too
	RejectHasLeader // Text is the leader's ID
	RejectNotMember // the candidate is not in the node's configuration
	RejectNotVoter  // it has no vote there
	RejectLastTerm  // the node's last entry has a newer term than the candidate's
	RejectLastIndex // the node's log is longer
)

const compacted = "entry {index} compacted: raft looks for it in the log, which "

var rejections = wordingTable{
	RejectOlderTerm:     {"older term: the request has {asked}, {text} is in {term}"},
	RejectStoreFailed:   {"store failed: {text}"},
	RejectUnexplained:   {"raft gave no reason"},
	RejectLogEnds:       {"previous entry {index} missing: the log ends at {last}"},
	RejectLogBegins:     {"previous entry {index} missing: the log begins at {first}"},
	RejectPrevDiffers:   {"previous term differs: entry {index} has term {term} here, {asked} on the leader"},
	RejectPrevCompacted: {"previous " + compacted + "begins at {first}", "previous " + compacted + "is empty"},
	RejectCompacted:     {compacted + "begins at {first}", compacted + "is empty"},
	RejectMissing:       {"entry {index} is missing, which raft takes for stored"},
	RejectVoted:         {"its disk says it voted for {text} in this term", "already voted in this term"}, // the second is in old recordings

	// These are the words of raft's log (raft.go, requestVote).
	RejectHasLeader: {"we have a leader ({text})", "we have a leader"},
	RejectNotMember: {"node is not in configuration"},
	RejectNotVoter:  {"node is not a voter"},
	RejectLastTerm:  {"our last term is greater"},
	RejectLastIndex: {"our last index is greater"},
}

// Rejection is why a node rejected a request: the reason of append-follower, vote and install.
type Rejection struct {
	Cause       RejectionCause
	Index       uint64 // of the entry in question
	First, Last uint64 // of the node's log
	Term        uint64 // that the node has
	Asked       uint64 // the term that the request has
	Text        string
}

// String returns the reason, like "previous entry 6 missing: the log ends at 4".
func (r Rejection) String() string {
	v := holeValues{index: r.Index, first: r.First, last: r.Last, term: r.Term, asked: r.Asked, text: r.Text}
	if (r.Cause == RejectPrevCompacted || r.Cause == RejectCompacted) && r.First == 0 {
		return v.fill(rejections[r.Cause][1])
	}
	return rejections.format(uint8(r.Cause), v)
}

// ParseRejection parses the result of String. Any other reason has no Cause, and is in Text.
func ParseRejection(reason string) Rejection {
	cause, v := rejections.parse(reason)
	return Rejection{RejectionCause(cause), v.index, v.first, v.last, v.term, v.asked, v.text}
}

// Summary returns the first words of the reason, without its values: "previous entry missing".
func (r Rejection) Summary() string {
	why, _, _ := strings.Cut(r.String(), ":")
	why, _, _ = strings.Cut(why, ",")
	return strings.Join(strings.FieldsFunc(why, func(r rune) bool { return r < 'a' || r > 'z' }), " ")
}

// RefusalCause says what an answer shows its sender. It is zero for an unknown text.
type RefusalCause uint8

// The causes of a Refusal, with the fields that they use.
const (
	RefuseNewerTerm RefusalCause = 1 + iota // the peer is in Term
	RefuseLog                               // the peer's log ends at Last, or differs before
	RefuseVote                              // the peer denied its vote, and answered with Term
)

var refusals = wordingTable{
	RefuseNewerTerm: {"newer term {term}"},
	RefuseLog:       {"its log ends at {last} or differs before"},
	RefuseVote:      {"term {term}"},
}

// Refusal is what the sender learns of a Rejection, which is much less: the reason of a message.
type Refusal struct {
	Cause      RefusalCause
	Term, Last uint64
}

// String returns the reason, like "newer term 3".
func (r Refusal) String() string {
	return refusals.format(uint8(r.Cause), holeValues{term: r.Term, last: r.Last})
}

// ParseRefusal parses the result of String. It returns the zero Refusal for other reasons.
func ParseRefusal(reason string) Refusal {
	cause, v := refusals.parse(reason)
	return Refusal{RefusalCause(cause), v.term, v.last}
}

// CrashCause says why a node crashed. It is zero for all other ends of a life.
type CrashCause uint8

// The causes of a Crash, with the fields that they use.
const (
	CrashInjected CrashCause = 1 + iota // a fault at a disk operation; Text says when: "after this append"
	CrashNoStart                        // NewRaft returned the error Text
	PanicAtStart                        // NewRaft got the error Text when it read the entry Index
	PanicAtApply                        // the same when raft was to apply that entry
	PanicOther                          // Text says where raft would panic, and why
	CrashApp                            // Text says how the user's state machine or log store failed
	CrashPower                          // a user has cut the power of a node whose disk does not sync
)

var crashes = wordingTable{
	CrashInjected: {CrashAt + "{text}"},
	CrashNoStart:  {NoStart + "{text}"},
	PanicAtStart:  {WouldPanic + StartFrom + " entry {index}: {text}"},
	PanicAtApply:  {WouldPanic + "apply entry {index}: {text}"},
	PanicOther:    {WouldPanic + "{text}"},
	CrashPower:    {"power cut"},
	CrashApp:      {"the app fails: {text}"},
}

// Crash is why a node's life ended: the reason of a node.
type Crash struct {
	Cause CrashCause
	Index uint64
	Text  string
}

// String returns the reason, like "raft would panic here: apply entry 2: log not found".
func (c Crash) String() string {
	return crashes.format(uint8(c.Cause), holeValues{index: c.Index, text: c.Text})
}

// ParseCrash parses the result of String. Any other reason has no Cause, and is in Text.
func ParseCrash(reason string) Crash {
	cause, v := crashes.parse(reason)
	return Crash{CrashCause(cause), v.index, v.text}
}

// IsPanic reports whether raft would have panicked.
func (c Crash) IsPanic() bool {
	return c.Cause == PanicAtStart || c.Cause == PanicAtApply || c.Cause == PanicOther
}

// Place returns where raft would panic, and why. As the Text of PanicOther, it gives the same reason.
func (c Crash) Place() string { return strings.TrimPrefix(c.String(), WouldPanic) }

// LacksEntry reports whether raft needed an entry that its store does not have (raft.ErrLogNotFound).
// All other errors that make raft panic come from a broken disk.
func (c Crash) LacksEntry() bool { return strings.HasSuffix(c.Text, "log not found") }

// HoldCause says what holds an operation. It is zero for an unknown text.
type HoldCause uint8

// The causes of a Hold, with the fields that they use.
const (
	HoldByHand     HoldCause = 1 + iota
	HoldByRule               // Rule
	HoldFreeze               // Node is frozen
	HoldOvertaking           // a request waits for a later one to overtake it; Rule is 0 after a command
	HoldBySeveral            // none of them stands out. Explanations use it, and no event has it
)

var holds = wordingTable{
	HoldByHand:     {"hand"},
	HoldByRule:     {"rule {n}"},
	HoldFreeze:     {"freeze {text}"},
	HoldOvertaking: {"overtaking", "overtaking by rule {n}"},
	HoldBySeveral:  {"several faults"},
}

// Hold is one reason why an operation is paused. Fault.By names a rule in the same way.
type Hold struct {
	Cause HoldCause
	Rule  int
	Node  string
}

// Lasts reports whether the hold outlasts the sender of a request. Freezes and reordering do not.
func (h Hold) Lasts() bool { return h.Cause == HoldByHand || h.Cause == HoldByRule }

// String returns the reason, like "rule 2".
func (h Hold) String() string {
	v := holeValues{n: uint64(h.Rule), text: h.Node}
	if h.Cause == HoldOvertaking && h.Rule != 0 {
		return v.fill(holds[h.Cause][1])
	}
	return holds.format(uint8(h.Cause), v)
}

// Holds are all reasons why an operation is paused, as recorded in AttrHeldBy.
type Holds []Hold

// String returns the attribute's value, like "rule 2, freeze n1".
func (all Holds) String() string {
	texts := make([]string, 0, 4)
	for _, h := range all {
		texts = append(texts, h.String())
	}
	return strings.Join(texts, ", ")
}

// ParseHolds parses the result of String.
func ParseHolds(text string) (all Holds) {
	if text == "" {
		return nil
	}
	for reason := range strings.SplitSeq(text, ", ") {
		cause, v := holds.parse(reason)
		all = append(all, Hold{HoldCause(cause), int(v.n), v.text})
	}
	return all
}

// Find returns the first hold with a cause.
func (all Holds) Find(cause HoldCause) (h Hold, ok bool) {
	for _, h := range all {
		if h.Cause == cause {
			return h, true
		}
	}
	return Hold{}, false
}
