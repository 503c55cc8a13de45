package scenario

import (
	"encoding/json"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// A recorded line is raft's message, a colon, and pairs like ` term=2` or ` error="log not found"`. One key has a space.
var (
	firstKey = regexp.MustCompile(`: [a-zA-Z-]+=`)
	pair     = regexp.MustCompile(` (backoff time|[a-zA-Z-]+)=("(?:[^"\\]|\\.)*"|[^ ]*)`)
)

// parseLogArgs returns what raft passed to its logger. The values get their types back, because hclog's output depends on them.
func parseLogArgs(line string) (message string, args []any) {
	at := firstKey.FindStringIndex(line)
	if at == nil {
		return line, nil
	}
	message = line[:at[0]]
	for _, p := range pair.FindAllStringSubmatch(line[at[0]+1:], -1) {
		key, text := p[1], p[2]
		if plain, err := strconv.Unquote(text); err == nil {
			text = plain
		}
		args = append(args, key, typedLogValue(message, key, text))
	}
	return message, args
}

// typedLogValue returns a value of the type that raft v1.7.3 logs under a key.
func typedLogValue(message, key, text string) any {
	switch {
	case strings.HasPrefix(message, "entering ") && strings.HasPrefix(text, "Node at "):
		return raftStandIn{text}
	case message == "starting leadership transfer" && text == "<nil>":
		return nil
	case message == "starting leadership transfer":
		return namePointer(text)
	case key == "peer", key == "target":
		return server(text)
	case key == "command":
		for c := raft.AddVoter; c <= raft.Promote; c++ {
			if c.String() == text {
				return c
			}
		}
	case key == "time", key == "backoff time":
		if d, err := time.ParseDuration(text); err == nil {
			return d
		}
	case !isName(message, key):
		if n, err := strconv.ParseUint(text, 10, 64); err == nil {
			return n
		}
	}
	return raft.ServerID(text) // hclog quotes an empty string, but not an empty name
}

// isName reports whether a value is the name of a server, even if it looks like a number.
func isName(message, key string) bool {
	return strings.HasSuffix(key, "id") || key == "candidate" || key == "from" && strings.Contains(message, "vote")
}

// server returns the raft.Server that prints as text, like "{Voter n1 n1}", or else the name.
func server(text string) any {
	if f := strings.Fields(strings.Trim(text, "{}")); len(f) == 3 {
		for s := raft.Voter; s <= raft.Staging; s++ {
			if s.String() == f[0] {
				return raft.Server{Suffrage: s, ID: raft.ServerID(f[1]), Address: raft.ServerAddress(f[2])}
			}
		}
	}
	return raft.ServerID(text)
}

// raftStandIn stands for a *raft.Raft. It has no exported fields, so JSON shows {} and loses the server's address.
type raftStandIn struct{ text string }

// String implements fmt.Stringer.
func (s raftStandIn) String() string { return s.text }

// namePointer stands for a pointer to a name (raft.go, leaderLoop). Text shows a memory address, and JSON shows the name.
type namePointer string

// String implements fmt.Stringer.
func (namePointer) String() string { return "0xc000010000" }

// MarshalJSON implements json.Marshaler.
func (p namePointer) MarshalJSON() ([]byte, error) { return json.Marshal(string(p)) }
