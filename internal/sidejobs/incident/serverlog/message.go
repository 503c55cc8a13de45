package serverlog

import (
	"bytes"
	"hash/maphash"
	"math"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// lineRecord is an Event whose servers have no names yet.
type lineRecord struct {
	Event
	self, peer, leader serverRef
	advertised         serverRef // unlike self, it can change before raft restarts
	paste              int32     // see envelope.Line
	place              int       // among the records of its stream, from 1
	life               int       // how many starts its stream has up to here
	afterDrop          bool      // the sample lacks the lines before it
	subject, sameness  uint64    // see fingerprint
	undated            bool      // it is a banner, and has the time of another line
	torn               bool      // a value is cut off or garbled
}

// serverRef is how a line refers to a server. Either part can be empty.
type serverRef struct{ id, address string }

// wordingIndex finds the wording of a message by its first bytes.
type wordingIndex map[[keyLength]byte][]*wordingPhrase

const keyLength = len("votes")

// wordingPhrase is one text of a wording. Its parts alternate between constant text and keys.
type wordingPhrase struct {
	*messageWording
	parts []string
	clue  []byte // its longest constant text
}

func newWordingIndex() wordingIndex {
	d := wordingIndex{}
	for i := range wordings {
		for _, text := range wordings[i].texts {
			key := [keyLength]byte([]byte(text))
			d[key] = append(d[key], newPhrase(&wordings[i], text))
		}
	}
	return d
}

func newPhrase(w *messageWording, text string) *wordingPhrase {
	p := &wordingPhrase{messageWording: w, parts: strings.Split(strings.ReplaceAll(text, "}", "{"), "{")}
	for i := 0; i < len(p.parts); i += 2 {
		for part := range strings.SplitSeq(p.parts[i], `"`) {
			if len(part) > len(p.clue) {
				p.clue = []byte(part)
			}
		}
	}
	if text == "votes" {
		p.clue = []byte("votes: needed")
	}
	return p
}

// clues returns the texts by which the messages are found.
func (d wordingIndex) clues() (all []envelope.Clue) {
	for _, phrases := range d {
		for _, p := range phrases {
			c := envelope.Clue{Text: string(p.clue)}
			c.Bare = slices.ContainsFunc(bare, func(begin string) bool { return strings.HasPrefix(c.Text, begin) })
			c.Sure = onlyRaftSays(p.kind) && p.kind != Started && !c.Bare // many programs load an "initial configuration"
			all = append(all, c)
		}
	}
	slices.SortStableFunc(all, func(a, b envelope.Clue) int { return strings.Compare(a.Text, b.Text) })
	return all
}

// isCutOff reports whether a text is only the beginning of a message, as in a line that was wrapped.
func (d wordingIndex) isCutOff(text string) bool {
	var key [keyLength]byte
	copy(key[:], text)
	text = strings.TrimRight(text, ">.…$\\ ") // pagers mark the cut
	return slices.ContainsFunc(d[key], func(p *wordingPhrase) bool {
		return p.kind != Other && strings.HasPrefix(p.parts[0], text) || len(p.parts) > 1 && p.parts[1] == "self" && strings.HasPrefix(text, p.parts[0])
	})
}

// plainQuotes undoes what word processors, web pages and exports do to quotes.
var plainQuotes = strings.NewReplacer(`“`, `"`, `”`, `"`, `„`, `"`, "&quot;", `"`, "&#34;", `"`, `\"`, `"`, `""`, `"`)

// begins reports whether text begins like a message in the dictionary.
func (d wordingIndex) begins(text []byte) bool {
	if len(text) < keyLength {
		return false
	}
	for _, p := range d[[keyLength]byte(text)] {
		if first := p.parts[0]; len(text) >= len(first) && string(text[:len(first)]) == first &&
			(len(first) >= envelope.MinClue || bytes.Contains(text, p.clue)) {
			return true
		}
	}
	return false
}

// messageCache remembers recent messages, because a long log has the same ones again and again.
type messageCache struct {
	wordingIndex
	seed   maphash.Seed
	recent [1024]lineRecord
	missed [1024]uint64 // the hash of the last message that was not found in each place
	once   lineRecord   // for a message that has not come before: most of these never come again
}

// recordOf returns what a message says, without cleaning it. The result is shared, and only valid until the next call.
func (p *messageCache) recordOf(message []byte) *lineRecord {
	hash := maphash.Bytes(p.seed, message)
	i := hash % uint64(len(p.recent))
	r := &p.recent[i]
	if r.Line.Text == string(message) && r.Kind != "" {
		return r
	}
	if p.missed[i] != hash {
		p.missed[i], r = hash, &p.once
	}
	*r = lineRecord{}
	r.Line.Text = string(message)
	p.parse(r.Line.Text, r)
	return r
}

// parse fills r from a message, which must be clean.
func (d wordingIndex) parse(text string, r *lineRecord) {
	var key [keyLength]byte
	copy(key[:], text)
	for _, p := range d[key] {
		if p.kind == Other || !p.match(text, nil) {
			continue
		}
		r.Kind, r.Reason, r.PreVote = p.kind, p.reason, p.preVote
		p.match(text, r)
		r.torn = r.torn || r.Kind == Started && r.Index > 0 && r.Members == nil && !strings.Contains(text, "[]")
		if r.Kind == SnapshotFailed && isPostponed(r.Err) {
			r.Kind = Other
		}
		if r.Kind == DiskFailed && r.Err == entryMissing { // the store works, and says that it lacks the entry
			r.Kind = Other
		}
		return
	}
	r.Kind = Other
	if config, ok := strings.CutPrefix(text, "creating Raft: "); ok { // Vault logs raft's Config
		_, id, _ := strings.Cut(config, "LocalID:")
		id, _, _ = strings.Cut(id, ",")
		r.self.id = strings.Trim(id, `\"`)
	}
	r.Err = errorIn(text)
}

// entryMissing is the text of raft.ErrLogNotFound.
const entryMissing = "log not found"

// errorIn returns the error among the values of a message, if it has one.
func errorIn(text string) string {
	for _, key := range []string{" error=", " err="} {
		if _, raw, ok := strings.Cut(text, key); ok {
			value, _ := cutValue(raw)
			return value
		}
	}
	return ""
}

// isPostponed reports whether the error of a snapshot only means that it is too early for one (snapshot.go, takeSnapshot).
func isPostponed(err string) bool {
	return strings.HasSuffix(err, "nothing new to snapshot") || strings.HasPrefix(err, "cannot take snapshot now")
}

// match reports whether text is this phrase, and sets its values in r unless that is nil.
func (p *wordingPhrase) match(text string, r *lineRecord) bool {
	rest, ok := strings.CutPrefix(text, p.parts[0])
	if !ok {
		return false
	}
	for i := 1; i < len(p.parts); i += 2 {
		value := rest
		if next := p.parts[i+1]; next == "" {
			value, rest = lastValue(p.parts[i], rest), ""
		} else if value, rest, ok = strings.Cut(rest, next); !ok {
			return false
		}
		if r != nil {
			r.set(p.parts[i], value)
		}
	}
	if r == nil {
		return p.canPrecede(rest)
	}
	r.torn = rest == ":"
	for rest = strings.TrimPrefix(rest, ":"); rest != ""; {
		key, raw, _ := strings.Cut(rest, "=")
		var value string
		value, rest = cutValue(raw)
		if key = strings.TrimSpace(key); isTorn(key, raw[:len(raw)-len(rest)], value) {
			if r.torn = true; key != "error" {
				continue
			}
		}
		r.set(key, value)
	}
	return true
}

// canPrecede reports whether what follows the phrase is values or a remark, and not the rest of another sentence.
func (p *wordingPhrase) canPrecede(rest string) bool {
	if rest == "" || rest[0] == ':' {
		return true
	}
	word, _, _ := strings.Cut(rest[1:], " ")
	const unmistakable = 32 // bytes
	return rest[0] == ' ' && (word == "" || strings.Contains(word, "=") || strings.IndexByte("(<-!?^*]", word[0]) >= 0 || word[0] >= 0x80) ||
		len(p.clue) >= unmistakable && bytes.Contains(p.clue, []byte(", "))
}

// lastValue returns the value that ends a sentence, without a remark after it.
func lastValue(key, text string) string {
	switch end := strings.LastIndexAny(text, "}]"); {
	case key == "error":
		return text
	case end > 0 && (text[0] == '{' || key == "servers"):
		return text[:end+1]
	}
	value, _, _ := strings.Cut(text, " ")
	return value
}

// isTorn reports whether a value, which cutValue has made of raw, is not as raft has logged it.
func isTorn(key, raw, value string) bool {
	switch {
	case value == "":
		return false
	case key == "term" || key == "tally":
		return strings.Trim(value, "0.") != "" && number(value) == 0
	case slices.Contains(addressKeys, key) && isCutAddress(value):
		return true
	case raw[0] == '"':
		return raw[len(raw)-1] != '"' || raw[1] == '"'
	}
	return (raw[0] == '\\' || raw[0] == '&' || raw[0] >= 0x80) && plainQuotes.Replace(raw)[0] == '"' || value == "Node" || value == "{Voter"
}

// addressKeys are those under which raft can log an address.
var addressKeys = []string{"leader", "leader-address", "last-leader", "last-leader-addr", "from", "peer", "candidate", "address", "server-addr"}

// isCutAddress reports whether a value is only the beginning of a host and a port, as at the end of a line that was wrapped.
func isCutAddress(value string) bool {
	endsInSeparator := strings.IndexByte(".:-[", value[len(value)-1]) >= 0
	isPartOfIP := strings.Contains(value, ".") && strings.Trim(value, "0123456789.") == "" && net.ParseIP(value) == nil
	isOpenIPv6 := value[0] == '[' && !strings.Contains(value, "]")
	return endsInSeparator || isPartOfIP || isOpenIPv6
}

// cutValue cuts the first value from text. Older versions of hclog do not escape quotes within quotes,
// and do not quote lists.
func cutValue(text string) (value, rest string) {
	switch {
	case strings.HasPrefix(text, `"`):
		end := closingQuote(text)
		if end < 0 {
			return text[1:], ""
		}
		if value = text[1:end]; strings.Contains(value, `\`) {
			if plain, err := strconv.Unquote(text[:end+1]); err == nil {
				value = human.Clean(plain)
			}
		}
		return value, text[end+1:]
	case strings.HasPrefix(text, "[{"):
		if end := strings.Index(text, "}]"); end >= 0 {
			return text[:end+2], text[end+2:]
		}
	}
	value, rest, _ = strings.Cut(text, " ")
	return value, rest
}

// closingQuote returns the index of the first further quote that ends a word and is not escaped, or -1.
func closingQuote(text string) (end int) {
	for {
		n := strings.IndexByte(text[end+1:], '"')
		if n < 0 {
			return -1
		}
		end += 1 + n
		backslashes := end - len(strings.TrimRight(text[:end], `\`))
		if endsWord := end+1 == len(text) || text[end+1] == ' '; endsWord && backslashes%2 == 0 {
			return end
		}
	}
}

// set stores the value that raft logs under a key.
func (r *lineRecord) set(key, value string) {
	switch key {
	case "self":
		r.self.address = value
	case "node", "follower", "leader":
		if node, ok := strings.CutPrefix(value, "Node at "); ok {
			r.self.address, _, _ = strings.Cut(node, " [")
		} else if key == "leader" && value != "{}" {
			r.leader.address = value
		}
	case "leader-address", "last-leader", "last-leader-addr":
		r.leader.address = value
	case "leader-id", "last-leader-id":
		r.leader.id = value
	case "from":
		if r.Kind == Truncated || r.Kind == Compacted {
			r.Index = number(value)
		} else {
			r.setPeer(value)
		}
	case "peer", "target", "server-id", "candidate":
		r.setPeer(value)
	case "address", "server-addr":
		if r.Kind != Transferring { // which logs pointers
			r.peer.address = value
		}
	case "id":
		r.setID(value)
	case "term", "remote":
		r.Term = number(value)
	case "index", "next", "previous-index", "last-candidate-index":
		r.Index = number(value)
	case "to", "last-index":
		if r.Kind == RemovedPeer {
			r.Index = number(value)
		} else if r.Kind != Restored {
			r.Last = number(value)
		}
	case "tally", "needed":
		r.Tally = int(min(number(value), 1<<20))
	case "time":
		if r.Silence, _ = time.ParseDuration(value); r.Silence <= 0 {
			r.Silence = time.Duration(number(value) & (1<<63 - 1)) // JSON has nanoseconds
		}
	case "error":
		r.Err = value
	case "percent-complete":
		if percent, _ := strconv.ParseFloat(strings.TrimSuffix(value, "%"), 64); percent >= 0.01 && percent <= 100 { // an empty snapshot has NaN
			r.Percent = percent
		}
	case "servers":
		r.Members = parseMembers(value)
	case "command":
		r.Reason = changeOf(value)
	}
}

// setPeer reads {Voter ID ADDRESS}, or one of the two. log/slog adds the names of the fields, as in a configuration.
func (r *lineRecord) setPeer(value string) {
	if strings.HasPrefix(value, "{Suffrage:") {
		for _, m := range parseMembers("[" + value + "]") {
			r.peer = serverRef{m.ID, m.Address}
		}
	} else if server, ok := strings.CutPrefix(value, "{"); ok {
		_, server, _ = strings.Cut(strings.TrimSuffix(server, "}"), " ")
		if space := strings.LastIndexByte(server, ' '); space >= 0 {
			r.peer = serverRef{server[:space], server[space+1:]}
		}
	} else if r.Kind == RefusedVote || r.Kind == DuplicateVote || r.Reason == Heartbeat {
		r.peer.address = value
	} else {
		r.peer.id = value
	}
}

func (r *lineRecord) setID(value string) {
	switch r.Kind {
	case VotedForSelf:
		r.self.id = value
	case Transferring:
		if !strings.HasPrefix(value, "0x") && value != "<nil>" && value != "null" { // text has a pointer, JSON its value
			r.peer.id = value
		}
	case SendingSnapshot, Restored: // TERM-INDEX-MILLISECONDS (file_snapshot.go, snapshotName)
		if parts := strings.Split(value, "-"); len(parts) == 3 {
			r.Term, r.Index = number(parts[0]), number(parts[1])
		}
	}
}

// number returns 0 if value is not a whole number. Some collectors pass numbers through floats, and write 4.0 or 1.2e+06.
func number(value string) uint64 {
	if n, err := strconv.ParseUint(value, 10, 64); err == nil {
		return n
	}
	if f, err := strconv.ParseFloat(value, 64); err == nil && f > 0 && f <= 1<<53 && f == math.Trunc(f) {
		return uint64(f)
	}
	return 0
}

// changeOf reads a ConfigurationChangeCommand, which is a number in JSON. AddStaging is the old name of AddVoter.
func changeOf(command string) Reason {
	switch strings.TrimSuffix(command, ".0") {
	case "AddVoter", "AddStaging", "Promote", "0", "4":
		return AddVoter
	case "AddNonvoter", "1":
		return AddNonvoter
	case "DemoteVoter", "2":
		return Demote
	case "RemoveServer", "3":
		return Removed
	}
	return ""
}

// parseMembers reads [{Suffrage:Voter ID:a Address:b} ...]. It returns nil if the list is cut off.
func parseMembers(list string) (members []Member) {
	if !strings.HasSuffix(list, "}]") && !strings.HasSuffix(list, "}]]") {
		return nil
	}
	for _, server := range strings.Split(list, "{Suffrage:")[1:] {
		suffrage, server, _ := strings.Cut(server, " ID:")
		id, server, _ := strings.Cut(server, " Address:")
		if address, _, ok := strings.Cut(server, "}"); ok && id != "" {
			members = append(members, Member{ID: id, Address: address, Nonvoter: suffrage != "Voter"})
		}
	}
	return members
}
