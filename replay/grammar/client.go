package grammar

import (
	"strconv"
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// Limits of background clients.
const (
	RateMax        = 10_000
	clientKeysMax  = 1_000_000
	WeightMax      = 1_000
	ClientCallsMax = 1_000_000
	concurrencyMax = 10_000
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
	Mix   CallMix
	Retry bool
	Node  string        // LeaderNode or a node
	Calls int           // 0: no limit
	Size  quantity.Size // of its writes; 0: the real one

	Timeout time.Duration // of its writes, and of a caller's wait; 0: none
	Stale   bool          // its reads are stale
}

// CallMix has a weight for each kind of call. A call with weight 30 of 100 is 30% of all calls. The
// sum must be above 0.
type CallMix struct{ Set, Del, Incr, Add, CAS, Append, Get int }

// Sum returns the sum of the weights.
func (m CallMix) Sum() int { return m.Set + m.Del + m.Incr + m.Add + m.CAS + m.Append + m.Get }

// defaultMix applies if no weight is given.
var defaultMix = CallMix{Set: 50, Get: 50}

// ClientStop stops background clients. They still finish their pending calls, including retries.
type ClientStop struct {
	Pos
	N int // number of the client; 0 for all
}

const rateOption = "rate"

// clientOptions lists all options of a background client, in the order of String. Only parsing needs the scope.
func clientOptions(scope cond.Scope) []optionSpec[Client] {
	target := verbatim(Values{Range: "leader or a node", Words: scope.Nodes, closed: true}, func(text string) bool {
		return text == LeaderNode || scope.HasNode(words.Word{Text: text})
	})
	return []optionSpec[Client]{
		declare("concurrency", noneWord, zeroAs(noneWord, number(1, concurrencyMax)), func(c *Client) *int { return &c.Concurrency },
			"Number of callers. Each sends its next call after its response, so the rate is a result."),
		declare(rateOption, "10", number(1, RateMax), func(c *Client) *int { return &c.Rate },
			"Average number of calls per virtual second, at random intervals. With concurrency, it is a limit, and there is none by default."),
		declare("keys", "10", number(1, clientKeysMax), func(c *Client) *int { return &c.Keys },
			"Number of keys: k1, k2 and so on. incr and add use i1 and so on, appends s1 and so on.", needsKeys),
		weight("set", func(m *CallMix) *int { return &m.Set }, "Weight of writes that set a key. Every value is new, such as c1-17."),
		weight("del", func(m *CallMix) *int { return &m.Del }, "Weight of writes that delete a key."),
		weight("incr", func(m *CallMix) *int { return &m.Incr }, "Weight of writes that add 1 to a key."),
		weight("add", func(m *CallMix) *int { return &m.Add }, "Like incr, but each FSM computes the sum."),
		weight("cas", func(m *CallMix) *int { return &m.CAS },
			"Weight of writes that set a key if it still holds what the client last saw. At first, they just set it."),
		weight("append", func(m *CallMix) *int { return &m.Append }, "Weight of writes that append to a key. Every text is new."),
		weight("get", func(m *CallMix) *int { return &m.Get }, "Weight of reads."),
		declare("size", realWord, orZero(realWord, entrySizes), func(c *Client) *quantity.Size { return &c.Size },
			"How many bytes the entry of each write counts for."),
		declare("timeout", noneWord, orZero(noneWord, duration(timeoutMin)), func(c *Client) *time.Duration { return &c.Timeout },
			"How long a write waits until raft takes it. With concurrency, also how long a caller waits for a response."),
		declare(staleWord, "off", onOrOff, func(c *Client) *bool { return &c.Stale },
			"Read from the node itself, even if it is not the leader.", needsKeys),
		declare(retryWord, "off", onOrOff, func(c *Client) *bool { return &c.Retry },
			"Retry calls that fail with an error that may be temporary."),
		declare("node", LeaderNode, target, func(c *Client) *string { return &c.Node },
			"Where the calls go: to the current leader, or always to the same node."),
		declare("calls", "no limit", zeroAs("no limit", number(1, ClientCallsMax)), func(c *Client) *int { return &c.Calls },
			"Stop after this many calls. Retries do not count."),
	}
}

// timeoutMin is the shortest timeout of a client. Callers that give up sooner would only flood the run.
const timeoutMin = time.Millisecond

// weight returns an option with a weight of the mix.
func weight(name string, field func(*CallMix) *int, doc string) optionSpec[Client] {
	byDefault := strconv.Itoa(*field(&defaultMix))
	return declare(name, byDefault, number(0, WeightMax), func(c *Client) *int { return field(&c.Mix) }, doc, inMix, needsKeys)
}

// DefaultClient returns a client without options.
func DefaultClient() Client {
	return Client{Rate: 10, Keys: 10, Mix: defaultMix, Node: LeaderNode}
}

// String returns the command as text, with the options that differ from their defaults. If one
// weight differs, it includes all weights above 0, because any weight in a command resets the
// others.
func (c Client) String() string {
	text := "client"
	for _, o := range clientOptions(cond.Scope{}) {
		v, written := o.get(&c), false
		switch {
		case o.is(inMix):
			written = c.Mix != defaultMix && v != "0"
		case o.Name == rateOption && c.Concurrency > 0:
			written = c.Rate > 0
		default:
			written = v != o.Default
		}
		text += optional(written, o.Name+"="+v)
	}
	return text
}

// String returns the command as text.
func (c ClientStop) String() string { return "client " + stopWord + nonzero("", c.N) }
