package grammar

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/human"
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

const (
	waitWord  = "wait"
	staleWord = "stale"
	retryWord = "retry"
	stopWord  = "stop"
)

// wait reads the option that makes a command wait for its answer.
func (r *Reader) wait() bool { return r.Word(waitWord, "run until the response arrives") }

func (r *Reader) retry() bool {
	return r.Word(retryWord, "retry after a temporary error")
}

// writes lists the operations of a write.
func writes() []words.Choice {
	return []words.Choice{
		{Text: string(Set), Doc: "KEY VALUE: set a key"},
		{Text: string(Del), Doc: "KEY: delete a key"},
		{Text: string(Incr), Doc: "KEY [N]: add N, or 1, to a key"},
		{Text: string(AddTo), Doc: "KEY [N]: like incr, but each FSM adds, so a replay counts twice"},
		{Text: string(CAS), Doc: "KEY OLD NEW: set a key to NEW if it holds OLD"},
		{Text: string(Append), Doc: "KEY TEXT: append text to a key"},
	}
}

// writeOp reads the operation of a write. It also accepts those that it does not offer, so that fits can explain them.
func (r *Reader) writeOp() WriteOp {
	w, known, example := r.Peek(), writes(), "write leader set x 1"
	if w.Is(string(ApplyOp)) || r.script.hasApp() && !slices.ContainsFunc(words.Texts(known), w.Is) {
		known, example = []words.Choice{{Text: string(ApplyOp), Doc: "COMMAND: pass these bytes to the app"}}, `write leader apply "a command"`
	}
	op := r.Choose("", known)
	r.example(example)
	return WriteOp(op)
}

// write reads NODE OP KEY [ARGUMENT ...] and then xN, size=, timeout=, retry and wait, in any order.
func (r *Reader) write() Command {
	w := Write{Pos: r.At, Node: r.target()}
	if r.Err == nil && r.Peek().Is(Get) && !r.script.hasApp() {
		r.Fail(r.Peek(), "set, del, incr, add, cas or append. To read, "+human.TypeMark+"read "+w.Node+" get KEY")
		return w
	}
	w.Op = r.writeOp()
	if r.checkFitsCluster(w); w.Op == ApplyOp {
		w.Key = r.bytes("a command", CommandBytesMax)
	} else {
		w.Key = r.key()
	}
	switch w.Op {
	case Set:
		w.Args = r.texts("the new value")
		r.spacedValue(w)
	case Append:
		w.Args = r.texts("the text to append")
		r.spacedValue(w)
	case CAS:
		w.Args = r.texts("the old value", "the new value")
	case Incr, AddTo:
		w.Args = r.increment()
	}
	for {
		switch {
		case !w.Wait && r.wait():
			w.Wait = true
		case !w.Retry && r.retry():
			w.Retry = true
		case w.Times == 0 && r.times(&w.Times):
		case w.Size == 0 && r.entrySize(&w.Size):
		case w.Timeout == 0 && r.enqueueTimeout(&w.Timeout):
		default:
			return w
		}
	}
}

// read reads NODE get KEY and then stale, retry and wait, in any order.
func (r *Reader) read() Command {
	r.checkFitsCluster(Read{})
	c := Read{Pos: r.At, Node: r.target()}
	c.Op = r.Choose("", []words.Choice{{Text: Get, Doc: "KEY: read a key"}})
	r.example("read leader get x")
	c.Key = r.key()
	for {
		switch {
		case !c.Wait && r.wait():
			c.Wait = true
		case !c.Retry && r.retry():
			c.Retry = true
		case !c.Stale && r.Word(staleWord, "read from the node itself, even if it is not the leader"):
			c.Stale = true
		default:
			return c
		}
	}
}

// enqueueTimeout reads timeout=DURATION.
func (r *Reader) enqueueTimeout(d *time.Duration) bool {
	v, ok := r.prefixed(timeoutPrefix, "DURATION", "how long it waits until raft takes it; not until it is committed")
	if ok {
		*d = r.duration(v)
	}
	return ok
}

// times reads x2 to x10000.
func (r *Reader) times(n *int) bool {
	w := r.Peek()
	digits, ok := strings.CutPrefix(w.Text, timesMark)
	if r.Err != nil {
		return false
	}
	if ok && !w.Quoted {
		if count, err := r.Number(words.Word{Text: digits}, "", 2, TimesMax); err == nil {
			*n = int(count)
			r.Take()
			return true
		}
	}
	if strings.HasPrefix(timesMark, w.Typed()) {
		r.OfferFree(w, words.AnyText)
	}
	r.suggest(w, "x2", "how many clients send it at once, up to x10000")
	r.Also("x2 to x10000")
	return false
}

// increment reads the optional number of incr and add.
func (r *Reader) increment() []string {
	w := r.Peek()
	if n, err := strconv.ParseInt(w.Text, 10, 64); err == nil && !w.Quoted && r.Err == nil {
		r.Take()
		return []string{strconv.FormatInt(n, 10)}
	}
	r.OfferFree(w, words.Digits+"-")
	r.Also("a number to add")
	return nil
}

// key reads a key.
func (r *Reader) key() string {
	if r.Err == nil {
		r.OfferName(r.Peek(), words.Key, "")
	}
	return r.bytes("a key", keyBytesMax)
}

// bytes reads a key, or a command for an app.
func (r *Reader) bytes(what string, most int) string {
	if r.Err != nil {
		return ""
	}
	w := r.Peek()
	r.OfferFree(w, words.AnyText)
	if len(w.Text) == 0 || len(w.Text) > most {
		r.Fail(w, what+" of 1 to "+strconv.Itoa(most)+" bytes")
	}
	return r.Take().Text
}

// texts reads one text for each name. Errors use the names.
func (r *Reader) texts(names ...string) (all []string) {
	for _, name := range names {
		w := r.Peek()
		if r.Done() || len(w.Text) > ValueBytesMax {
			r.Fail(w, name)
		}
		if r.Err != nil {
			return nil
		}
		r.OfferFree(w, words.AnyText)
		all = append(all, r.Take().Text)
	}
	return all
}

// clientNumberMax is more clients than any run has.
const clientNumberMax = 1_000_000

// client reads [NAME=VALUE ...], or stop [N].
func (r *Reader) client() Command {
	if r.Word(stopWord, "stop one client, or all") {
		stop := ClientStop{Pos: r.At}
		if !r.Done() {
			r.Also(nothingMore)
			stop.N = int(r.Uint("the number of a client", 1, clientNumberMax))
		}
		return stop
	}
	c := DefaultClient()
	c.Pos = r.At
	weighted := false // the first weight resets the default mix
	var all []commandOption
	var weights []string
	for _, o := range clientOptions(r.script.scope) {
		name := o.Name + "="
		if o.is(inMix) {
			weights = append(weights, name)
		}
		hidden := r.script.hasApp() && o.is(needsKeys)
		all = append(all, commandOption{name: name, hidden: hidden, doc: o.Doc, values: o.Range, set: func(v words.Word) {
			if o.is(inMix) && !weighted {
				c.Mix, weighted = CallMix{}, true
			}
			r.setting(v, o.OptionInfo, func(text string) bool { return o.set(&c, text) })
		}})
	}
	given := r.options(all)
	if _, limited := given[rateOption+"="]; c.Concurrency > 0 && !limited {
		c.Rate = 0
	}
	if c.Mix.Sum() == 0 && r.Err == nil {
		// The last weight is wrong: it made the sum 0.
		last := slices.MaxFunc(weights, func(a, b string) int { return given[a].Column - given[b].Column })
		r.failUnfinished(given[last], "a number above 0 for at least one of set, del, incr, add, cas, append and get")
	}
	return c
}

// setting sets an option with set, which returns false if the value is wrong.
func (r *Reader) setting(v words.Word, o OptionInfo, set func(string) bool) {
	if r.Completes(v) {
		if set(o.Default) { // "no limit" is not a value
			r.suggest(v, o.Default, "the default")
		}
		for _, text := range slices.Concat(o.samples, o.Words) {
			if text != o.Default && set(text) {
				r.Offer(v, words.Choice{Text: text})
			}
		}
		if !o.closed {
			r.OfferFree(v, o.letters)
		}
	}
	if !set(v.Text) {
		r.Fail(v, "a value for "+o.Name+": "+o.Range)
	}
}

// failUnfinished fails because of a word that a later word could still make right.
func (r *Reader) failUnfinished(w words.Word, expected string) {
	r.Fail(w, expected)
	if e, ok := r.Err.(*Error); ok {
		e.Unfinished = true
	}
}
