package serverlog

import (
	"strconv"
	"strings"
	"time"

	"raftscope/internal/human"
)

// record is an Event whose servers have no names yet.
type record struct {
	Event
	self, peer, leader ref
	thinned            bool // it stands for lines that were far apart
	afterDrop          bool // lines before it were dropped
}

// ref is how a line refers to a server. Either part can be empty.
type ref struct{ id, address string }

// dictionary finds the wording of a message by its first bytes.
type dictionary map[[keyLength]byte][]phrase

const keyLength = len("votes")

// phrase is one text of a wording. Its parts alternate between constant text and keys.
type phrase struct {
	*wording
	parts []string
}

func newDictionary() dictionary {
	d := dictionary{}
	for i := range wordings {
		for _, text := range wordings[i].texts {
			key := [keyLength]byte([]byte(text))
			d[key] = append(d[key], phrase{&wordings[i], strings.Split(strings.ReplaceAll(text, "}", "{"), "{")})
		}
	}
	return d
}

// begins reports whether text begins like a message in the dictionary.
func (d dictionary) begins(text []byte) bool {
	if len(text) < keyLength {
		return false
	}
	for _, p := range d[[keyLength]byte(text)] {
		if first := p.parts[0]; len(text) >= len(first) && string(text[:len(first)]) == first {
			return true
		}
	}
	return false
}

// parse fills r from a message, which must be clean.
func (d dictionary) parse(text string, r *record) {
	var key [keyLength]byte
	copy(key[:], text)
	for _, p := range d[key] {
		if !p.match(text, nil) {
			continue
		}
		r.Kind, r.Reason, r.PreVote = p.kind, p.reason, p.preVote
		p.match(text, r)
		if r.Kind == SnapshotFailed && isPostponed(r.Err) {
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
	if at := strings.Index(text, " error="); at >= 0 {
		value, _ := cutValue(text[at+len(" error="):])
		r.Err = value
	}
}

// isPostponed reports whether the error of a snapshot only means that it is too early for one (snapshot.go, takeSnapshot).
func isPostponed(err string) bool {
	return strings.HasSuffix(err, "nothing new to snapshot") || strings.HasPrefix(err, "cannot take snapshot now")
}

// match reports whether text is this phrase, and sets its values in r unless that is nil.
func (p phrase) match(text string, r *record) bool {
	rest, ok := strings.CutPrefix(text, p.parts[0])
	if !ok {
		return false
	}
	for i := 1; i < len(p.parts); i += 2 {
		value := rest
		if next := p.parts[i+1]; next == "" {
			rest = ""
		} else if value, rest, ok = strings.Cut(rest, next); !ok {
			return false
		}
		if r != nil {
			r.set(p.parts[i], value)
		}
	}
	if rest != "" && rest[0] != ':' {
		return false
	}
	for rest = strings.TrimPrefix(rest, ":"); r != nil && rest != ""; {
		var key, value string
		key, rest, _ = strings.Cut(rest, "=")
		value, rest = cutValue(rest)
		r.set(strings.TrimSpace(key), value)
	}
	return true
}

// cutValue cuts the first value from text. Older versions of hclog do not escape quotes within quotes,
// and do not quote lists.
func cutValue(text string) (value, rest string) {
	switch {
	case strings.HasPrefix(text, `"`):
		end := 1
		for end < len(text) && (text[end] != '"' || end+1 < len(text) && text[end+1] != ' ') {
			if text[end] == '\\' {
				end++
			}
			end++
		}
		if end >= len(text) {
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

// set stores the value that raft logs under a key.
func (r *record) set(key, value string) {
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
	case "servers":
		r.Members = parseMembers(value)
	case "command":
		r.Reason = changeOf(value)
	}
}

// setPeer reads {Voter ID ADDRESS}, or one of the two.
func (r *record) setPeer(value string) {
	if server, ok := strings.CutPrefix(value, "{"); ok {
		_, server, _ = strings.Cut(strings.TrimSuffix(server, "}"), " ")
		if space := strings.LastIndexByte(server, ' '); space >= 0 {
			r.peer = ref{server[:space], server[space+1:]}
		}
	} else if r.Kind == RefusedVote || r.Kind == DuplicateVote || r.Reason == Heartbeat {
		r.peer.address = value
	} else {
		r.peer.id = value
	}
}

func (r *record) setID(value string) {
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

// number returns 0 if value is not a number.
func number(value string) uint64 {
	n, err := strconv.ParseUint(value, 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// changeOf reads a ConfigurationChangeCommand, which is a number in JSON. AddStaging is the old name of AddVoter.
func changeOf(command string) Reason {
	switch command {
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
	if !strings.HasSuffix(list, "}]") {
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
