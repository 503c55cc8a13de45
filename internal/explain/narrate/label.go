package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
)

// MachineLabel says what a machine does, as the tree shows it. Both parts are safe to print to a terminal.
type MachineLabel struct {
	What   string // "set x 10", "proposal", "entry 6", "disk write", "AppendEntries to n2"
	Detail string // what it is about, less important: "x=10"; may be empty
}

// In a tree, InferredMark follows the label of a machine whose link is inferred. InferredNote explains it.
const (
	InferredMark = "*"
	InferredNote = InferredMark + " The link to this step is inferred."
)

// wordsMax is the largest number of characters in a part of a label. A screen shortens it to the
// room that it has.
const wordsMax = 200

// LabelOf says in plain words what a machine does. The words leave out its node and its cause,
// which a tree shows by its nesting. The result is empty if the machine was not born yet.
func LabelOf(v replay.View, m *replay.Machine) MachineLabel {
	w := v.Of(m)
	if !w.Known() {
		return MachineLabel{}
	}
	l := PlainLabel(w)
	if facts.IsKind(w, catalog.Compact) {
		l.Detail = coverage(v, w)
	}
	if p := w.Payload(); p.Known() && facts.IsKind(w, catalog.Entry) {
		l.Detail = strings.TrimSuffix(p.Amount()+", "+l.Detail, ", ")
	} else if p.Known() { // the entry above it says which ones
		l.Detail = p.String()
	}
	if writeMedium(v, w) == cacheMedium {
		l = unsyncedLabel(l, w)
	}
	return MachineLabel{human.Clean(human.Clip(l.What, wordsMax)), human.Clean(human.Clip(l.Detail, wordsMax))}
}

// RowLabel is LabelOf for a row of a tree. Its detail also says where a copy comes from, if the rows above it do not.
func RowLabel(v replay.View, r *replay.TreeRow) MachineLabel {
	l := LabelOf(v, r.Machine)
	if _, source := r.Source(); source != "" {
		l.Detail = strings.TrimPrefix(l.Detail+", "+source, ", ")
	}
	return l
}

func PlainLabel(m replay.MachineView) MachineLabel {
	if l := dqliteLabel(m); l.What != "" {
		return l
	}
	if catalog.IsDisk(m.Kind().Ordinary()) {
		return diskLabel(m)
	}
	//raftscope:covers simulatedKind joinedKind
	//raftscope:except diskKind messageKind: diskLabel and messageLabel have them
	//raftscope:except Join JoinedServer: their names are their labels
	switch m.Kind().Ordinary() {
	case catalog.Exec, catalog.Read, catalog.ConfigChange:
		return MachineLabel{requestWords(m), attempt(m)}
	case catalog.Transfer, catalog.UserRestore:
		return MachineLabel{What: requestWords(m)}
	case catalog.Apply:
		if m.Label() == catalog.TypeBarrier {
			return MachineLabel{What: "barrier"}
		}
		return MachineLabel{What: "proposal"}
	case catalog.Entry:
		return entryLabel(m)
	case catalog.FSMApply:
		return MachineLabel{"apply of entry " + indexOf(m), m.Label()}
	case catalog.DiskBarrier:
		return diskBarrierLabel(m)
	case catalog.AppendFollower:
		return MachineLabel{What: appendWords(m, inPresent)}
	case catalog.Vote:
		return MachineLabel{voteWords(m, inPresent), "term " + itoa(m.Number(catalog.AttrTerm))}
	case catalog.Install:
		return MachineLabel{installWords(m), upTo(m)}
	case catalog.Election:
		return MachineLabel{What: "election of " + m.Subject()}
	case catalog.Replication:
		_, to := endsOf(m)
		return MachineLabel{"replication to " + to, sendingWords(m)}
	case catalog.Node:
		if m.IsRecovery() {
			return MachineLabel{What: "recovery"}
		}
		if m.StateName() == catalog.Unseen {
			return MachineLabel{NotRecorded, termOfLife(m)}
		}
		return MachineLabel{strings.ToLower(m.StateName()), termOfLife(m)}
	}
	if facts.IsMessage(m) {
		return messageLabel(m)
	}
	if catalog.IsDerived(m.Kind().Model()) {
		return derivedLabel(m)
	}
	return MachineLabel{m.Kind().Name(), m.About()} // a kind of a later version
}

// termOfLife is empty until raft has reported its term, which it does some time after a start.
func termOfLife(m replay.MachineView) string {
	if _, reported := m.Attr(catalog.AttrTerm); !reported {
		return ""
	}
	return "term " + itoa(m.Number(catalog.AttrTerm))
}

// requestWords is what a client or a user asked for.
func requestWords(m replay.MachineView) string {
	switch label := m.Command(); {
	case facts.IsKind(m, catalog.Transfer) && (label == "" || label == catalog.LabelAnyPeer):
		return "leadership transfer"
	case facts.IsKind(m, catalog.Transfer):
		return "leadership transfer " + label
	case label == "" && facts.IsKind(m, catalog.Read):
		return "read"
	case label == "":
		return "write"
	default:
		return label
	}
}

// attempt is "attempt 2" for a request that its client makes again.
func attempt(m replay.MachineView) string {
	if n := m.Number(catalog.AttrAttempt); n > 1 {
		return "attempt " + itoa(n)
	}
	return ""
}

func entryLabel(m replay.MachineView) MachineLabel {
	_, index, ok := m.Position()
	if !ok {
		return MachineLabel{"entry", m.Label()}
	}
	return MachineLabel{"entry " + itoa(index), Contents(m.Machine)}
}

// Contents returns what an entry holds: "x=10", "no-op". It is empty for forged entries like "index5=term2", which only
// repeat their position.
func Contents(e *replay.Machine) string {
	r := catalog.ParseRequest(e.Label())
	switch term, index, _ := e.Position(); {
	case e.App() != "": // its labels only look like ours
	case r.Verb == catalog.VerbSet && r.IsForged(catalog.Position{Term: term, Index: index}):
		return ""
	case r.Verb == catalog.VerbSet:
		return r.Args
	}
	return e.Label()
}

// ComingContents returns the Contents that the entry of a write will have. It is empty unless the write only sets a key to one word.
func ComingContents(write replay.MachineView) string {
	words := strings.Split(catalog.ParseRequest(write.Label()).Args, " ")
	if !isSet(write) || len(words) != 2 {
		return ""
	}
	return words[0] + "=" + words[1]
}

func diskLabel(m replay.MachineView) MachineLabel {
	work := workOf(m)
	switch work.Object {
	case diskwork.NewEntries:
		return MachineLabel{"disk " + work.Noun, spanWords(m)}
	case diskwork.TermOrVote:
		return MachineLabel{"disk " + work.Noun, savedNoun(m)}
	case diskwork.OldEntries:
		return MachineLabel{What: work.Does + " " + spanWords(m)}
	case diskwork.NewSnapshot, diskwork.OldSnapshot:
		return MachineLabel{work.Does + " a snapshot", upTo(m)}
	}
	return MachineLabel{"disk " + work.Noun, m.Label()}
}

// unsyncedLabel changes the label of a disk operation that only goes to the cache.
func unsyncedLabel(l MachineLabel, m replay.MachineView) MachineLabel {
	if work := workOf(m); work.Object != diskwork.OldEntries {
		return MachineLabel{"cached " + work.Noun, l.Detail}
	}
	return MachineLabel{l.What, "no sync" + Around(", ", l.Detail, "")}
}

// coverage says whether the snapshot has the entries of a compaction. It is empty if that is not known.
func coverage(v replay.View, compaction replay.MachineView) string {
	lost, ok := facts.UncoveredEntries(v, compaction)
	switch {
	case !ok:
		return ""
	case lost.Last > 0:
		return "the snapshot lacks " + lost.Entries()
	}
	return "covered by the snapshot"
}

func diskBarrierLabel(m replay.MachineView) MachineLabel {
	if m.Number(catalog.AttrBlocks) == 0 {
		return MachineLabel{What: "keeps the order on the disk"}
	}
	return MachineLabel{What: "holds back later writes"}
}

// spanWords is "entry 4" or "entries 4–6" for what a disk operation or a message is about.
func spanWords(m replay.MachineView) string {
	if r, ok := indexesOf(m); ok {
		return r.Entries()
	}
	return "entries"
}

// indexesOf returns the indexes of the entries of a disk operation or a request.
func indexesOf(m replay.MachineView) (r catalog.Range, ok bool) {
	r.First, r.Last, ok = m.Range()
	if !ok {
		r.First, r.Last, ok = requestEntries(m)
	}
	return r, ok
}

// upTo says how far a snapshot reaches.
func upTo(m replay.MachineView) string {
	if last := max(m.Number(catalog.AttrIndex), m.Number(catalog.AttrLastIndex)); last > 0 {
		return "up to entry " + itoa(last)
	}
	return ""
}

func messageLabel(m replay.MachineView) MachineLabel {
	_, to := endsOf(m)
	term := "term " + itoa(m.Number(catalog.AttrTerm))
	//raftscope:covers messageKind
	//raftscope:except Heartbeat: it is the default
	switch m.Kind().Model() {
	case catalog.AppendRPC:
		if _, _, ok := requestEntries(m); ok {
			return MachineLabel{"AppendEntries to " + to, spanWords(m)}
		}
		if _, known := m.Attr(catalog.AttrCommit); !known {
			return MachineLabel{"AppendEntries to " + to, "no entries"}
		}
		return MachineLabel{"AppendEntries to " + to, "committed up to " + itoa(m.Number(catalog.AttrCommit))}
	case catalog.VoteRPC:
		return MachineLabel{"vote request to " + to, term}
	case catalog.PreVoteRPC:
		return MachineLabel{"pre-vote request to " + to, term}
	case catalog.InstallRPC:
		return MachineLabel{"snapshot to " + to, upTo(m)}
	case catalog.TimeoutNow:
		return MachineLabel{"TimeoutNow to " + to, "start an election"}
	}
	return MachineLabel{What: "heartbeat to " + to}
}

// appendWords is what a node does with an AppendEntries request.
func appendWords(m replay.MachineView, tense tense) string {
	_, _, brings := requestEntries(m)
	state := m.StateName()
	switch {
	case state == catalog.Rejected && brings:
		return tense("rejects ", "rejected ") + spanWords(m)
	case state == catalog.Rejected:
		return tense("rejects the message", "rejected the message")
	case !brings && m.Label() == catalog.LabelHeartbeat:
		return tense("answers a heartbeat", "answered a heartbeat")
	case !brings:
		return tense("learns the commit index", "learned the commit index")
	case state == catalog.Done && m.Number(catalog.AttrNewEntries) == 0:
		return tense("already has ", "already had ") + spanWords(m)
	case state == catalog.Received, state == catalog.Processing:
		return tense("receives ", "received ") + spanWords(m)
	}
	return tense("stores ", "stored ") + spanWords(m)
}

// voteWords is what a node does with a request for its vote.
func voteWords(m replay.MachineView, tense tense) string {
	from, _ := endsOf(m)
	pre := facts.IsPreVote(m)
	switch state := m.StateName(); {
	case state == catalog.Done && pre:
		return "would vote for " + from
	case state == catalog.Done:
		return tense("votes for ", "voted for ") + from
	case state == catalog.Rejected && pre:
		return "would not vote for " + from
	case state == catalog.Rejected:
		return tense("does not vote for ", "did not vote for ") + from
	case pre:
		return tense("considers ", "considered ") + from + "'s pre-vote request"
	}
	return tense("considers ", "considered ") + from + "'s vote request"
}

func installWords(m replay.MachineView) string {
	if m.StateName() == catalog.Rejected {
		return "rejects the snapshot"
	}
	return "installs the snapshot"
}

// sendingWords says how a leader sends entries to a peer.
func sendingWords(m replay.MachineView) string {
	switch m.StateName() {
	case catalog.Sequential:
		return "one message at a time"
	case catalog.Pipelining:
		return "several messages at a time"
	case catalog.Backoff:
		return "waiting to retry"
	case catalog.SendingSnapshot:
		if facts.IsReading(m) {
			return "reading a snapshot to send"
		}
		return "sending a snapshot"
	case catalog.Stuck:
		return "stuck"
	case catalog.Ending:
		return "ending"
	}
	return "ended"
}
