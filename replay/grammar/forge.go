package grammar

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// Forge writes the files of nodes that are down. With Terms, Empty or From, it replaces
// everything. Otherwise, it only deletes a part of them, or changes the term or the vote.
type Forge struct {
	Pos
	Nodes []string // required

	Terms   []uint64 // terms of the entries, from index 1; they never decrease
	Empty   bool     // no files, like a new node
	From    string   // path of a server's files to copy
	Servers []string // From: IDs of its servers, in the order of our nodes; nil: its latest members

	NoLog       bool // delete raft.db, which also has the term and the vote
	NoSnapshots bool // delete all snapshots

	Term       uint64 // the current term; 0: the term of the last entry or of the vote, whichever is later
	Vote       string // a node; empty: keep the vote, or no vote if everything is replaced
	VoteTerm   uint64 // term of the vote; 0: the current term
	NoVote     bool   // remove the vote
	Snapshot   uint64 // Terms: last index in the snapshot; 0: no snapshot
	FirstIndex uint64 // Terms: first index in the log; 0: 1
}

// TermMax is the highest term in a forged log.
const TermMax = 1 << 62

// IndexMax is the highest index in a command.
const IndexMax = 1 << 62

// Start starts nodes that are down, or all of them if Nodes is empty.
type Start struct {
	Pos
	Nodes []string
}

// Timeouts scales the heartbeat and election timeouts of one node.
type Timeouts struct {
	Pos
	Node   string
	Factor float64 // from factorMin to factorMax; 1 is the value of the cluster's options
}

// Limits of Timeouts.
const (
	factorMin = 0.01
	factorMax = 100
)

// runMin is the smallest number of equal terms that print as TERMxN.
const runMin = 6

// String returns the command as text.
func (c Forge) String() string {
	vote := c.Vote
	if c.VoteTerm != 0 {
		vote += voteAt + strconv.FormatUint(c.VoteTerm, 10)
	}
	return "forge" + nonempty("", strings.Join(c.Nodes, " ")) + optional(c.Empty, emptyWord) +
		optional(c.NoLog, logPrefix+noneWord) + optional(c.NoSnapshots, snapshotsPrefix+noneWord) +
		optional(c.From != "", fromPrefix+words.Quote(c.From)) + nonempty(serversPrefix, serversText(c.Servers)) +
		nonempty(termsPrefix, TermsText(c.Terms)) + nonzero(termPrefix, c.Term) +
		optional(c.Vote != "", votePrefix+vote) + optional(c.NoVote, votePrefix+noneWord) +
		nonzero(snapshotPrefix, c.Snapshot) + nonzero(firstPrefix, c.FirstIndex)
}

// serversText joins the IDs of servers with commas. An ID can be any text, so bytes that cannot be
// in the word are written as in a URL, like %20.
func serversText(ids []string) string {
	var b strings.Builder
	for i, id := range ids {
		if i > 0 {
			b.WriteByte(',')
		}
		for _, c := range []byte(id) {
			if c <= ' ' || c > '~' || strings.IndexByte(`,;"%`, c) >= 0 {
				fmt.Fprintf(&b, "%%%02X", c)
			} else {
				b.WriteByte(c)
			}
		}
	}
	return b.String()
}

// TermsText returns terms in the format of forge, like 1,1,4 or 2x9.
func TermsText(terms []uint64) string {
	var parts []string
	for len(terms) > 0 {
		n := 1
		for n < len(terms) && terms[n] == terms[0] {
			n++
		}
		text := strconv.FormatUint(terms[0], 10)
		if n >= runMin {
			text += timesMark + strconv.Itoa(n)
		} else {
			n = 1
		}
		parts, terms = append(parts, text), terms[n:]
	}
	return strings.Join(parts, ",")
}

// String returns the command as text.
func (c Start) String() string {
	return "start " + cmp.Or(strings.Join(c.Nodes, " "), cond.AllNodes)
}

// String returns the command as text.
func (c Timeouts) String() string {
	return "timeouts " + c.Node + " " + timesMark + strconv.FormatFloat(c.Factor, 'f', -1, 64)
}
