package dqlite

import (
	"bytes"
	"strings"
)

// raftStep is what a line of dqlite's raft says. The wording of its verb shows which fields it has.
type raftStep struct {
	verb       stepVerb
	self, peer uint64 // IDs of servers
	term       uint64
	index      uint64 // in an AppendEntries, of the entry before its own
	logTerm    uint64 // of the entry at index
	count      uint64 // of entries
	commit     uint64
	last       uint64 // index at the end of a log
	rejected   uint64 // the previous index of a rejected AppendEntries, or 0
	standing   uint64 // in a configuration: 0 is a standby, 1 a voter, 2 a spare
	status     int64  // 0 is success

	from, to         serverRole
	preVote, granted bool
}

// serverRole is the role of a server, with dqlite's number.
type serverRole uint8

const (
	unavailable serverRole = iota
	follower
	candidate
	leader
)

// stepVerb is what a server does in a step.
type stepVerb uint8

const (
	starts stepVerb = iota + 1
	loadsSnapshot
	changesRole
	leads
	campaigns
	bumpsTerm
	electsItself
	commitsAlone
	losesLeadership

	proposes
	proposesBarrier
	addsServer
	assignsRole
	removesServer
	leaderWrote
	commits

	sendsAppend
	getsAppend
	rejectsTerm
	rejectsMissing
	rejectsMismatch
	ignoresAppend
	truncates
	followerWrote
	staysSilent
	transmits
	getsResult

	getsVoteRequest
	getsVote
	getsTimeoutNow

	getsSnapshot
	installsSnapshot

	configBegins
	configMember
	configEnds
	configChanges
	configCommits
	configRollsBack
)

// wordings are the messages of dqlite's raft, by the function that prints them. They cover the releases 1.16.7 to 1.18.6.
// Since 1.18.4, most colons are followed by a space, and roles are words instead of numbers. The fields accept both.
var wordings = map[string][]stepWording{
	"raft_start": {
		says(starts, "current_term:{term} voted_for:{peer} start_index:{index} n_entries:{count}"),
		says(loadsSnapshot, "restore snapshot with last index {index} and last term {logTerm}"),
	},
	"convertSetState":    {says(changesRole, "old_state:{from} new_state:{to}")},
	"convertToCandidate": {says(electsItself, "self elect and convert to leader")},
	"convertToLeader": {
		says(leads, "become leader for term {term}"),
		says(commitsAlone, "apply log entries after self election {last} {commit}"),
	},
	"electionStart":       {says(campaigns, "beginning of term {term}")},
	"recvBumpCurrentTerm": {says(bumpsTerm, "remote term {term} is higher than {rest}")},
	"state_cb":            {says(losesLeadership, "node {self}@{word} leadership lost")},

	"raft_apply":        {says(proposes, "{count} commands starting at {index}")},
	"raft_barrier":      {says(proposesBarrier, "barrier starting at {index}")},
	"raft_add":          {says(addsServer, "add server: id {peer},{rest}")},
	"raft_assign":       {says(assignsRole, "raft_assign to id:{peer} the role:{standing}")},
	"raft_remove":       {says(removesServer, "remove server: id {peer}")},
	"appendLeaderCb":    {says(leaderWrote, "leader: written {count} entries starting at {index}: status {status}")},
	"replicationQuorum": {says(commits, "new commit index {commit}")},

	// Despite these words, the entries start after the index.
	"sendAppendEntries": {says(sendsAppend, "send {count} entries starting at {index} to server {peer} (last index {last})")},
	"recvAppendEntries": {
		says(getsAppend, received+"leader_commit:{commit} n_entries:{count} prev_log_index:{index} prev_log_term:{logTerm}, term:{term}"),
		says(rejectsTerm, "local term is higher -> reject"),
		says(ignoresAppend, "ignoring AppendEntries RPC during snapshot install"),
	},
	"checkLogMatchingProperty": {
		says(rejectsMissing, "no entry at index {index} -> reject"),
		says(rejectsMismatch, "previous term mismatch -> reject"),
	},
	"deleteConflictingEntries": {says(truncates, "log mismatch -> truncate ({index})")},
	"appendFollowerCb": {
		says(followerWrote, "I/O completed on follower: status {status}"),
		says(staysSilent, "new role or term since receiving entries{rest}"),
	},
	"uvClientSend":            {says(transmits, "connection available{rest}"), says(transmits, "no connection available{rest}")},
	"recvAppendEntriesResult": {says(getsResult, received+"last_log_index:{last} rejected:{rejected} term:{term}")},

	"recvRequestVote": {says(getsVoteRequest, received+
		"candidate_id:{word} disrupt_leader:{word} last_log_index:{index} last_log_term:{logTerm} pre_vote:{preVote} term:{term}")},
	"recvRequestVoteResult": {says(getsVote, received+"term:{term} vote_granted:{granted} pre_vote:{preVote} version:{word}")},
	"recvTimeoutNow":        {says(getsTimeoutNow, received+"last_log_index:{index} last_log_term:{logTerm} term:{term}")},

	"recvInstallSnapshot": {says(getsSnapshot, received+"conf_index:{word} last_index:{index} last_term:{logTerm} term:{term}")},
	"installSnapshotCb":   {says(installsSnapshot, "restored snapshot with last index {index}")},

	"configurationTrace": {
		says(configBegins, "=== CONFIG START ==="),
		says(configMember, "id:{peer} address:{word} role:{standing}"),
		says(configEnds, "=== CONFIG END ==="),
		says(configChanges, "uncommitted config change at index:{index}"),
	},
	"applyChange":        {says(configCommits, "configuration at index:{index} is committed.")},
	"membershipRollback": {says(configRollsBack, "roll back membership")},
}

// received begins each line about a received message. The word is the sender's address.
const received = "self:{self} from:{peer}@{word} "

// field takes what is in braces in a wording.
func (s *textScanner) field(name string, to *raftStep) {
	switch name {
	case "self":
		to.self = s.serverID()
	case "peer":
		to.peer = s.serverID()
	case "term":
		to.term = s.number()
	case "index":
		to.index = s.number()
	case "logTerm":
		to.logTerm = s.number()
	case "count":
		to.count = s.number()
	case "commit":
		to.commit = s.number()
	case "last":
		to.last = s.number()
	case "rejected":
		to.rejected = s.number()
	case "standing":
		to.standing = s.number()
	case "status":
		to.status = s.signed()
	case "from":
		to.from = s.role()
	case "to":
		to.to = s.role()
	case "preVote":
		to.preVote = s.number() == 1
	case "granted":
		to.granted = s.number() == 1
	case "word":
		s.word()
	case "rest":
		s.rest = nil
	}
}

// stepWording is one message: texts with a field between each two.
type stepWording struct {
	verb   stepVerb
	texts  []string
	fields []string
}

func says(v stepVerb, pattern string) stepWording {
	w := stepWording{verb: v, texts: strings.Split(pattern, "{")}
	for i, part := range w.texts[1:] {
		name, text, _ := strings.Cut(part, "}")
		w.fields, w.texts[i+1] = append(w.fields, name), text
	}
	return w
}

// begins reports whether a message begins like w, even if it is cut off before the first field.
func (w *stepWording) begins(message []byte) bool {
	first := w.texts[0]
	if first == "" {
		return len(message) > 0 && isDigit(message[0])
	}
	n := min(len(first), len(message))
	return string(message[:n]) == first[:n]
}

// parse parses a message that is not about a machine. It is bad if it only begins like one of the wordings.
func (to *raftStep) parse(function, message []byte) lineForm {
	for _, w := range wordings[string(function)] {
		if !w.begins(message) {
			continue
		}
		s := textScanner{rest: message}
		s.text(w.texts[0])
		for i, name := range w.fields {
			s.rest = bytes.TrimPrefix(s.rest, []byte(" "))
			s.field(name, to)
			s.text(w.texts[i+1])
		}
		if s.bad || len(s.rest) > 0 {
			return bad
		}
		to.verb = w.verb
		return raft
	}
	return other
}
