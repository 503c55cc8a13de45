package grammar

import (
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/replay/cond/words"
)

// Limits of background clients.
const (
	RateMax        = 10_000
	ClientKeysMax  = 1_000_000
	WeightMax      = 1_000
	ClientCallsMax = 1_000_000
	ConcurrencyMax = 10_000
	// ClientsMax is how many clients may run at once.
	ClientsMax = 16
)

// Client starts a client that makes calls in the background. Clients are numbered from 1.
// clientOptions documents the fields, and DefaultClient returns the defaults.
type Client struct {
	Pos

	Concurrency int // callers that wait for their answers; 0: the client does not wait

	Rate  int // calls per second. With Concurrency it is a limit, and 0 means none
	Keys  int
	Mix   Mix
	Retry bool
	Node  string        // LeaderNode or a node
	Calls int           // 0: no limit
	Size  quantity.Size // of its writes; 0: the real one

	Timeout time.Duration // of its writes, and of a caller's wait; 0: none
	Stale   bool          // its reads are stale
}

// Mix has a weight for each kind of call. A call with weight 30 of 100 is 30% of all calls. The
// sum must be above 0.
type Mix struct{ Set, Del, Incr, Add, CAS, Append, Get int }

// Sum returns the sum of the weights.
func (m Mix) Sum() int { return m.Set + m.Del + m.Incr + m.Add + m.CAS + m.Append + m.Get }

// defaultMix applies if no weight is given.
var defaultMix = Mix{Set: 50, Get: 50}

// ClientStop stops background clients. They still finish their pending calls, including retries.
type ClientStop struct {
	Pos
	N int // number of the client; 0 for all
}

// clientOption describes an option of a background client.
type clientOption struct {
	Name    string
	Default string // as text
	Range   string // allowed values
	Doc     string // one sentence

	weight func(*Mix) *int                         // nil if the option is no weight
	set    func(*Client, words.Word, *script) bool // returns false, and changes nothing, if the value is wrong
	get    func(*Client) string                    // returns the value as text
}

const rateOption = "rate"

// clientOptions lists all options of a background client, in the order of String.
func clientOptions() []clientOption {
	return []clientOption{
		clientNumber("concurrency", noneWord, ConcurrencyMax, func(c *Client) *int { return &c.Concurrency },
			"Number of callers. Each sends its next call after its answer, so the rate is a result."),
		clientNumber(rateOption, "10", RateMax, func(c *Client) *int { return &c.Rate },
			"Average number of calls per virtual second, at random intervals. With concurrency, it is a limit, and there is none by default."),
		clientNumber("keys", "10", ClientKeysMax, func(c *Client) *int { return &c.Keys },
			"Number of keys: k1, k2 and so on. incr and add use i1 and so on, appends s1 and so on."),
		weight("set", func(m *Mix) *int { return &m.Set }, "Weight of writes that set a key. Every value is new, such as c1-17."),
		weight("del", func(m *Mix) *int { return &m.Del }, "Weight of writes that delete a key."),
		weight("incr", func(m *Mix) *int { return &m.Incr }, "Weight of writes that add 1 to a key."),
		weight("add", func(m *Mix) *int { return &m.Add }, "Like incr, but each state machine computes the sum."),
		weight("cas", func(m *Mix) *int { return &m.CAS },
			"Weight of writes that set a key if it still holds what the client last saw. At first, they just set it."),
		weight("append", func(m *Mix) *int { return &m.Append }, "Weight of writes that append to a key. Every text is new."),
		weight("get", func(m *Mix) *int { return &m.Get }, "Weight of reads."),
		{
			Name: "size", Default: realWord, Range: entrySizes + ", or " + realWord, Doc: "How many bytes the entry of each write counts for.",
			set: func(c *Client, w words.Word, _ *script) bool { return setSize(&c.Size, w.Text, entryMax) },
			get: func(c *Client) string { return sizeText(c.Size) },
		},
		clientTimeout("How long a write waits until raft takes it. With concurrency, also how long a caller waits for an answer."),
		clientToggle(staleWord, func(c *Client) *bool { return &c.Stale }, "Read from the node itself, even if it is not the leader."),
		clientToggle(retryWord, func(c *Client) *bool { return &c.Retry }, "Retry calls that fail with an error that may be temporary."),
		{
			Name: "node", Default: LeaderNode, Range: "leader or a node",
			Doc: "Where the calls go: to the current leader, or always to the same node.",
			set: func(c *Client, w words.Word, s *script) bool {
				known := w.Text == LeaderNode || s.scope.HasNode(w)
				if known {
					c.Node = w.Text
				}
				return known
			},
			get: func(c *Client) string { return c.Node },
		},
		{
			Name: "calls", Default: "no limit", Range: "1 to " + strconv.Itoa(ClientCallsMax), Doc: "Stop after this many calls. Retries do not count.",
			set: func(c *Client, w words.Word, _ *script) bool {
				n, ok := words.ParseUint(w, 1, ClientCallsMax)
				if ok {
					c.Calls = int(n)
				}
				return ok
			},
			get: func(c *Client) string {
				if c.Calls == 0 {
					return "no limit"
				}
				return strconv.Itoa(c.Calls)
			},
		},
	}
}

// clientNumber returns an option with a number from 1 to hi. Its field is 0 for none.
func clientNumber(name, normal string, hi int, field func(*Client) *int, doc string) clientOption {
	return clientOption{
		Name: name, Default: normal, Range: "1 to " + strconv.Itoa(hi), Doc: doc,
		set: func(c *Client, w words.Word, _ *script) bool {
			n, ok := words.ParseUint(w, 1, uint64(hi))
			if ok {
				*field(c) = int(n)
			}
			return ok
		},
		get: func(c *Client) string {
			if *field(c) == 0 {
				return noneWord
			}
			return strconv.Itoa(*field(c))
		},
	}
}

// clientToggle returns an option that is off by default.
func clientToggle(name string, field func(*Client) *bool, doc string) clientOption {
	return clientOption{
		Name: name, Default: "off", Range: "on or off", Doc: doc,
		set: func(c *Client, w words.Word, _ *script) bool {
			*field(c) = w.Text == "on"
			return *field(c) || w.Text == "off"
		},
		get: func(c *Client) string {
			if *field(c) {
				return "on"
			}
			return "off"
		},
	}
}

// timeoutMin is the shortest timeout of a client. Callers that give up sooner would only flood the run.
const timeoutMin = time.Millisecond

func clientTimeout(doc string) clientOption {
	return clientOption{
		Name: "timeout", Default: noneWord, Range: FormatDuration(timeoutMin) + " to " + FormatDuration(DurationMax) + ", or " + noneWord, Doc: doc,
		set: func(c *Client, w words.Word, _ *script) bool {
			d, ok := parseDuration(w.Text, timeoutMin, DurationMax)
			if ok {
				c.Timeout = d
			} else if ok = w.Text == noneWord; ok {
				c.Timeout = 0
			}
			return ok
		},
		get: func(c *Client) string {
			if c.Timeout == 0 {
				return noneWord
			}
			return FormatDuration(c.Timeout)
		},
	}
}

// weight returns an option with a weight of the mix.
func weight(name string, field func(*Mix) *int, doc string) clientOption {
	normal := defaultMix
	return clientOption{
		Name: name, Default: strconv.Itoa(*field(&normal)), Range: "0 to " + strconv.Itoa(WeightMax), Doc: doc,
		weight: field,
		set: func(c *Client, w words.Word, _ *script) bool {
			n, ok := words.ParseUint(w, 0, WeightMax)
			if ok {
				*field(&c.Mix) = int(n)
			}
			return ok
		},
		get: func(c *Client) string { return strconv.Itoa(*field(&c.Mix)) },
	}
}

// DefaultClient returns a client without options.
func DefaultClient() Client {
	return Client{Rate: 10, Keys: 10, Mix: defaultMix, Node: LeaderNode}
}

// String returns the command as text, with the options that differ from their defaults. If one
// weight differs, it includes all weights above 0, because any weight in a command resets the
// others.
func (c Client) String() string {
	all := []string{"client"}
	for _, o := range clientOptions() {
		v, written := o.get(&c), false
		switch {
		case o.weight != nil:
			written = c.Mix != defaultMix && v != "0"
		case o.Name == rateOption && c.Concurrency > 0:
			written = c.Rate > 0
		default:
			written = v != o.Default
		}
		if written {
			all = append(all, o.Name+"="+v)
		}
	}
	return strings.Join(all, " ")
}

// String returns the command as text.
func (c ClientStop) String() string {
	if c.N == 0 {
		return "client " + stopWord
	}
	return "client " + stopWord + " " + strconv.Itoa(c.N)
}
