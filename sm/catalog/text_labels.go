package catalog

import (
	"strconv"
	"strings"
)

// Labels without values. Like all texts in this file, they are file format: see wordingTable.
const (
	LabelHeartbeat = "heartbeat"          // of a heartbeat and its handling
	LabelAnyPeer   = "to whom raft takes" // of a transfer that names no node
)

// LabelForm says what a Label is. It is zero for all other texts.
type LabelForm uint8

// The forms of a Label, with the fields that they use.
const (
	LabelTerm          LabelForm = 1 + iota // Term: a request for a vote, a write of the term, a replication; the subject of an election
	LabelPreVote                            // Term: the handling of a request for a pre-vote
	LabelVoteTerm                           // Term: the first write of a vote
	LabelVoteFor                            // Text is the candidate: the second write of a vote
	LabelEntries                            // Entries: an AppendEntries request
	LabelSentBy                             // Text is the leader: a snapshot that it sent, and the restore of it
	LabelConfiguration                      // Text has the members: a configuration entry
	LabelSize                               // Bytes: data that nobody has described
)

var labels = wordingTable{
	LabelTerm:          {"term {term}"},
	LabelPreVote:       {"pre-vote term {term}"},
	LabelVoteTerm:      {"vote in term {term}"},
	LabelVoteFor:       {"vote for {text}"},
	LabelEntries:       {"entries {first}..{last}"},
	LabelSentBy:        {"from {text}"},
	LabelConfiguration: {TypeConfiguration + " {text}"},
	LabelSize:          {"{n} B"},
}

// Label is the label of a machine of raft's own work. That of a client's call is a Request.
type Label struct {
	Form    LabelForm
	Term    uint64
	Entries Range
	Bytes   uint64
	Text    string
}

// String returns the label, like "vote for n1".
func (l Label) String() string {
	return labels.format(uint8(l.Form), holeValues{term: l.Term, first: l.Entries.First, last: l.Entries.Last, n: l.Bytes, text: l.Text})
}

// ParseLabel parses the result of String. Any other label has no Form, and is in Text.
func ParseLabel(label string) Label {
	form, v := labels.parse(label)
	return Label{LabelForm(form), v.term, Range{v.first, v.last}, v.n, v.text}
}

// Verbs of a Request. The scenario language has more.
const (
	VerbSet    = "set"
	VerbGet    = "get"
	VerbDelete = "del"
	VerbAdd    = "add"
)

// Request is the label of a client's call to the simulated cluster, and of its entry.
type Request struct {
	Verb string
	Args string // begins with the key
}

// String returns the label, like "get x".
func (r Request) String() string { return r.Verb + " " + r.Args }

// HasKey reports whether the request is about a key, as labels show it.
func (r Request) HasKey(key string) bool { return strings.HasPrefix(r.Args+" ", key+" ") }

// IsForged reports whether the request only repeats the position of its entry, as those of forge do.
func (r Request) IsForged(at Position) bool {
	v, ok := scan("index{index}=term{term}", r.Args)
	return ok && at == Position{v.term, v.index}
}

// ParseRequest parses the result of String. A label of one word is the zero Request.
func ParseRequest(label string) Request {
	if verb, args, ok := strings.Cut(label, " "); ok {
		return Request{verb, args}
	}
	return Request{}
}

// Line is the label of a LoggedLine.
type Line struct{ Server, Sentence string }

// String returns the label, like "n1 steps down".
func (l Line) String() string { return l.Server + " " + l.Sentence }

// ParseLine parses the result of String. It needs the server, whose name can have spaces.
func ParseLine(server, label string) Line { return Line{server, strings.TrimPrefix(label, server+" ")} }

const (
	clipEnd     = " bytes]"
	clipNothing = "[{n}" + clipEnd
	clipPrefix  = "{text}..." + clipNothing
)

// Clipped is what a recording has instead of user data that it leaves out.
type Clipped struct {
	Kept  string // the beginning of the data
	Bytes int    // of the whole data
}

// String returns "set p...[16 bytes]", or "[16 bytes]" if nothing is kept.
func (c Clipped) String() string {
	v := holeValues{text: c.Kept, n: uint64(c.Bytes)}
	if c.Kept == "" {
		return v.fill(clipNothing)
	}
	return v.fill(clipPrefix)
}

// ParseClipped parses the result of String. For a complete text, it returns all of it and false.
func ParseClipped(text string) (c Clipped, ok bool) {
	if strings.HasSuffix(text, clipEnd) { // most texts are complete
		if form, v := (wordingTable{1: {clipNothing, clipPrefix}}).parse(text); form != 0 && int(v.n) > len(v.text) {
			return Clipped{v.text, int(v.n)}, true
		}
	}
	return Clipped{text, len(text)}, false
}

const (
	configNone   = "none"
	configSome   = "{index}: {text}"
	rolledBackTo = " to "
)

// Config is a configuration of a node, as recorded in AttrConfig and AttrConfigCommitted.
type Config struct {
	Index   uint64 // of its entry
	Members string // "n1 n2 n3, n4 nonvoter"
}

// String returns "3: n1 n2 n3", or "none" for the zero Config.
func (c Config) String() string {
	if c == (Config{}) {
		return configNone
	}
	return holeValues{index: c.Index, text: c.Members}.fill(configSome)
}

// ParseConfig parses the result of String.
func ParseConfig(text string) (c Config, ok bool) {
	v, ok := scan(configSome, text)
	return Config{v.index, v.text}, ok || text == configNone
}

// Rollback is what a truncation does to a node's configuration, as recorded in AttrRollsBack.
type Rollback struct{ From, To Config }

// String returns "4: n1 n2 to 1: n1 n2 n3".
func (r Rollback) String() string { return r.From.String() + rolledBackTo + r.To.String() }

// ParseRollback parses the result of String.
func ParseRollback(text string) (r Rollback, ok bool) {
	for i := range text { // a member can be called "to"
		if rest, found := strings.CutPrefix(text[i:], rolledBackTo); found {
			from, isFrom := ParseConfig(text[:i])
			if to, isTo := ParseConfig(rest); isFrom && isTo {
				return Rollback{from, to}, true
			}
		}
	}
	return Rollback{}, false
}

// Factor is how much longer a node's timeouts are than the cluster's, as recorded in AttrTimeouts.
type Factor float64

// String returns "x0.5".
func (f Factor) String() string { return "x" + strconv.FormatFloat(float64(f), 'g', -1, 64) }

// ParseFactor parses the result of String. It returns 1 for other texts.
func ParseFactor(text string) Factor {
	if number, ok := strings.CutPrefix(text, "x"); ok {
		if f, err := strconv.ParseFloat(number, 64); err == nil && f > 0 {
			return Factor(f)
		}
	}
	return 1
}
