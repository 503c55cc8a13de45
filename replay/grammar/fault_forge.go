package grammar

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/sm/catalog"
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

// The words of forge, start and timeouts.
const (
	emptyWord       = "empty"
	noneWord        = "none"
	termsPrefix     = "terms="
	termPrefix      = "term="
	votePrefix      = "vote="
	snapshotPrefix  = "snapshot="
	logPrefix       = "log="
	snapshotsPrefix = "snapshots="
	firstPrefix     = "from-index="
	serversPrefix   = "servers="
	voteAt          = "@"
	timesMark       = "x"
)

// forgeOptions lists the options of forge.
func (r *Reader) forgeOptions(f *Forge) []commandOption {
	lost := func(name, doc string, field *bool) commandOption {
		return commandOption{name: name, doc: noneWord + ": " + doc, values: noneWord, set: func(v words.Word) {
			r.suggest(v, noneWord, doc)
			if *field = v.Is(noneWord); !*field {
				r.Fail(v, noneWord+", to "+doc)
			}
		}, unless: []string{termsPrefix, fromPrefix, emptyWord, snapshotPrefix, firstPrefix, serversPrefix}}
	}
	return []commandOption{
		{name: termsPrefix, doc: "1,1,2: the terms of the entries, from index 1; 2x9 is nine entries of term 2",
			set: func(v words.Word) { f.Terms = r.terms(v) }},
		{name: fromPrefix, doc: "PATH: a copy of a real server's raft.db or data directory", unless: []string{termsPrefix}, set: func(v words.Word) {
			r.OfferFree(v, words.AnyText)
			if f.From = v.Text; v.Text == "" {
				r.Fail(v, "the path of a raft.db or a data directory")
			}
		}},
		{name: emptyWord, doc: "no files, like a new node", set: func(words.Word) { f.Empty = true },
			unless: []string{termsPrefix, fromPrefix, termPrefix, votePrefix, snapshotPrefix, firstPrefix, serversPrefix}},
		lost(logPrefix, "delete raft.db, with the term and the vote", &f.NoLog),
		lost(snapshotsPrefix, "delete the snapshots", &f.NoSnapshots),
		{name: termPrefix, doc: "the current term", set: func(v words.Word) { f.Term = r.term(v) }},
		{name: votePrefix, doc: "NODE@TERM, or none", set: func(v words.Word) { r.vote(f, v) }},
		{name: snapshotPrefix, doc: "the last index in a snapshot", unless: []string{fromPrefix},
			set: func(v words.Word) {
				if v.Is(noneWord) {
					r.Fail(v, "the last index in the snapshot. To delete the snapshots, write "+snapshotsPrefix+noneWord)
				}
				f.Snapshot = r.number(v, "the last index in the snapshot,", 1, catalog.ForgedMax+1)
			}},
		{name: firstPrefix, doc: "the first index in the log", unless: []string{fromPrefix},
			set: func(v words.Word) { f.FirstIndex = r.number(v, "the first index in the log,", 1, catalog.ForgedMax+1) }},
		{name: serversPrefix, doc: "the names of the store's servers, in the order of our nodes", unless: []string{termsPrefix, snapshotPrefix, firstPrefix},
			set: func(v words.Word) { f.Servers = r.servers(v) }},
	}
}

// forge reads NODE ... and then options.
func (r *Reader) forge() Command {
	f := Forge{Pos: r.At}
	all := r.forgeOptions(&f)
	for i, o := range all {
		all[i].hidden = r.script.hasApp() && !slices.Contains([]string{emptyWord, logPrefix, snapshotsPrefix, termPrefix, votePrefix}, o.name)
	}
	for r.Err == nil && (len(f.Nodes) == 0 || !r.Done() && !strings.Contains(r.Peek().Text, "=") && !r.Peek().Is(emptyWord) && r.Peek().Label == "") {
		if len(f.Nodes) > 0 {
			r.Offer(r.Peek(), choices(all)...)
			r.Also("an option like " + termsPrefix + "1,1,2")
		}
		f.Nodes = append(f.Nodes, r.otherNode(f.Nodes...))
	}
	f.check(r, r.options(all))
	return f
}

func (r *Reader) term(v words.Word) uint64 { return r.number(v, "a term,", 1, TermMax) }

// terms reads a list of TERM or TERMxN, separated by commas.
func (r *Reader) terms(v words.Word) (terms []uint64) {
	r.OfferFree(v, words.Digits+","+timesMark)
	for part := range strings.SplitSeq(v.Text, ",") {
		at := wordPart(part, v.Column)
		v.Column += len(part) + 1
		number, times, repeated := strings.Cut(part, timesMark)
		term, n := r.term(wordPart(number, at.Column)), uint64(1)
		if repeated {
			var ok bool
			if n, ok = words.ParseUint(words.Word{Text: times}, 1, catalog.ForgedMax); !ok {
				r.Fail(at, fmt.Sprintf("a term, or TERMxN for N entries of it, N from 1 to %d", catalog.ForgedMax))
			}
		}
		if len(terms) > 0 && terms[len(terms)-1] > term {
			r.Fail(at, fmt.Sprintf("a term of at least %d, because terms never decrease in a log", terms[len(terms)-1]))
		}
		if uint64(len(terms))+n > catalog.ForgedMax {
			r.Fail(at, fmt.Sprintf("at most %d entries", catalog.ForgedMax))
		}
		if r.Err != nil {
			return nil
		}
		terms = append(terms, slices.Repeat([]uint64{term}, int(n))...)
	}
	return terms
}

// vote reads NODE, NODE@TERM or none.
func (r *Reader) vote(f *Forge, v words.Word) {
	if f.NoVote = v.Is(noneWord); f.NoVote {
		return
	}
	node, term, hasTerm := strings.Cut(v.Text, voteAt)
	if w := wordPart(node, v.Column); !r.script.scope.HasNode(w) {
		nodes := r.script.scope.Nodes
		r.Offer(w, words.Choices(cond.NodeDoc, nodes)...)
		r.suggest(w, noneWord, "no vote")
		if slices.Contains(nodes, w.Typed()) {
			r.OfferFree(w, words.AnyText)
		}
		r.Fail(w, "NODE or NODE@TERM, where NODE is "+words.OneOf(nodes)+"; or "+noneWord)
	}
	f.Vote = node
	if hasTerm {
		f.VoteTerm = r.term(wordPart(term, v.Column+len(node)+1))
	}
}

// servers reads IDs, separated by commas. See serversText.
func (r *Reader) servers(v words.Word) []string {
	r.OfferFree(v, words.AnyText)
	all := strings.Split(v.Text, ",")
	for i, name := range all {
		if plain, err := url.PathUnescape(name); err == nil {
			name, all[i] = plain, plain
		}
		if name == "" || slices.Contains(all[:i], name) {
			r.Fail(v, "the names of the store's servers, with commas between them, each once")
		}
	}
	return all
}

// check refuses terms and indexes that no node can have. If an option is missing, the error is at
// the end of the command.
func (f Forge) check(r *Reader, given map[string]words.Word) {
	is := func(option string) bool { _, ok := given[option]; return ok }
	last := uint64(len(f.Terms))
	contents := last > 0 || f.Empty || f.From != "" || f.NoLog || f.NoSnapshots
	for _, needs := range []struct{ option, other string }{{snapshotPrefix, termsPrefix}, {firstPrefix, termsPrefix}, {serversPrefix, fromPrefix}} {
		if is(needs.option) && !is(needs.other) {
			r.Fail(r.Peek(), needs.other+", which "+needs.option+" needs")
		}
	}
	switch {
	case !contents && f.Term == 0 && f.Vote == "" && !f.NoVote:
		r.Fail(r.Peek(), termsPrefix+"1,1,2, "+fromPrefix+"PATH, "+emptyWord+", "+logPrefix+noneWord+", "+snapshotsPrefix+noneWord+", "+termPrefix+"TERM or "+votePrefix+"NODE@TERM")
	case is(termPrefix) && f.Term < f.LastTerm():
		r.Fail(given[termPrefix], fmt.Sprintf("a term of at least %d, the term of the last entry", f.LastTerm()))
	case f.Term != 0 && f.VoteTerm > f.Term:
		r.Fail(given[votePrefix], fmt.Sprintf("a vote in a term of at most %d, the term of the node", f.Term))
	case f.Snapshot > last:
		r.Fail(given[snapshotPrefix], fmt.Sprintf("a snapshot up to index %d at most, the last entry", last))
	case f.FirstIndex > f.Snapshot+1:
		r.Fail(given[firstPrefix], fmt.Sprintf("from-index=%d at most: the snapshot must cover all earlier entries", f.Snapshot+1))
	}
}

// LastTerm returns the term of the last entry of Terms, or 0 if there is none.
func (f Forge) LastTerm() uint64 {
	if len(f.Terms) == 0 {
		return 0
	}
	return f.Terms[len(f.Terms)-1]
}
