package history

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// AssumedEffect is what the check assumes about a call.
type AssumedEffect uint8

const (
	// Took: the client was told ok. The call took effect between its start and its answer.
	Took AssumedEffect = iota
	// MayTake: the write may take effect at any time after its start, or never.
	MayTake
	// None: the call had no effect, and its answer says nothing about the value.
	None
	// Stale: a stale read, which promises nothing.
	Stale
)

var effectNames = [...]string{Took: "took effect", MayTake: "may take effect", None: "no effect", Stale: "stale read"}

// String returns the effect's name.
func (e AssumedEffect) String() string {
	return effectNames[e]
}

// Call is one client's write or read.
type Call struct {
	Name    string // machine name: exec#57
	ID      sm.ID
	Ordinal int    // number among all calls, from 1; 0 if unknown
	Node    string // node that the client called
	Client  string // number of the background client, if any
	Command string // as in labels: set x 1
	Key     string // as in labels, but a long one is whole and quoted; empty if unknown
	Start   sm.Time
	callEnding

	valueChange
	saw      observedValue
	from, to int    // event numbers of the start and the answer; to is open without an answer
	index    uint64 // index of its log entry; 0 if it has none, or if it is not committed
	problem  string // why the check cannot use the call

	keyLabel string       // the key as in labels, if they clip it
	clipped  bool         // the label lacks a part of the key or of an argument
	request  *fullRequest // has supplied that part; else nil
}

// callEnding is what can change while a call is pending.
type callEnding struct {
	End      sm.Time // time of the answer, if Answered
	Told     string  // ok or an error; empty before the answer
	Result   string  // value in the answer, as shown; empty if there is none
	Stored   string  // whether the answer means that the write was stored: never, unknown, yes or empty
	Answered bool
	Effect   AssumedEffect

	never      bool   // no answer will come
	unrecorded bool   // the recording ends first, so the client may have got an answer
	fate       string // of its log entry; empty if it has none
}

// AnswerEvent returns the position of the answer's event, if Answered.
func (c *Call) AnswerEvent() int { return c.to }

// Kind returns the kind of the call's machine.
func (c *Call) Kind() *sm.Kind {
	if c.op == opGet {
		return catalog.Read
	}
	return catalog.Exec
}

// open is the event number of an answer that has not arrived.
const open = math.MaxInt

// callAction is what a call does.
type callAction uint8

const (
	opGet callAction = 1 + iota
	opSet
	opDel
	opIncr
	opCAS
	opAppend
)

// ops lists the operations by name, with the least and the most arguments after the key.
var ops = map[string]struct {
	op          callAction
	least, most int
}{
	"get": {opGet, 0, 0}, "set": {opSet, 1, 1}, "del": {opDel, 0, 0}, "incr": {opIncr, 0, 1}, "add": {opIncr, 0, 1},
	"cas": {opCAS, 2, 2}, "append": {opAppend, 1, 1},
}

// callsSince returns the calls that started at an event or later, in order.
func callsSince(v replay.View, event int) []Call {
	p := window.Part{View: v, From: event}
	machines := slices.Concat(p.Born(v.ByKind(catalog.Exec)), p.Born(v.ByKind(catalog.Read)))
	calls := make([]Call, len(machines))
	for i, m := range machines {
		calls[i] = callIn(v, m)
	}
	slices.SortFunc(calls, func(a, b Call) int { return cmp.Compare(a.from, b.from) })
	return calls
}

// callIn returns a call, with what the log says about it.
func callIn(v replay.View, m *replay.Machine) Call {
	read := m.Kind().Name() == catalog.Read.Name()
	c := callOf(v.Of(m), read)
	if !read && (c.Effect == Took || c.Effect == MayTake) {
		o := v.Outcome(m)
		if c.index = c.indexOf(o); o.Entry != nil {
			c.fate = o.Fate
		}
	}
	return c
}

// runSetting is what the check needs to know about a run, besides its calls.
type runSetting struct {
	view    replay.View
	problem string // why no key can be checked
	damaged bool   // the problem is that events are lost
	keyless string // why the key of a call is unknown, for the first such call
	forged  forgedLogs

	isUncheckable bool // the problem comes from the source of the run, so no later event changes it

	vague map[string]string // by the label of a long key: the problem of a write that may be on any key with this label
}

// update moves the setting to a later view. calls are those that started since the last one.
func (s *runSetting) update(v replay.View, calls []Call) {
	s.view = v
	if i := slices.IndexFunc(calls, func(c Call) bool { return c.Key == "" }); i >= 0 && s.keyless == "" {
		s.keyless = calls[i].Name + ": " + calls[i].problem
	}
	for i := range calls {
		s.noteVague(&calls[i])
	}
	// A gap in the event numbers is a lost event. It could have explained an answer.
	switch t := v.Timeline(); {
	case t.Records().ExternalNodes:
		s.isUncheckable = true
		s.problem = "real servers record neither their reads nor what their commands mean"
	case t.Traced(), t.Derived():
		s.isUncheckable = true
		s.problem = Untraced.Reason
	case t.App() != "":
		s.isUncheckable = true
		s.problem = "raftscope does not know what an app's commands mean"
	case v.Seq() > uint64(v.Events()):
		s.damaged = true
		s.problem = fmt.Sprintf("%d of the run's events are missing", v.Seq()-uint64(v.Events()))
	case t.Damage().Events > 0:
		s.damaged = true
		s.problem = fmt.Sprintf("%d of the recording's events make no sense", t.Damage().Events)
	default:
		s.forged.update(v)
		s.problem = cmp.Or(s.forged.problem, s.keyless)
	}
}

// noteVague remembers a write whose long key is not recorded whole.
func (s *runSetting) noteVague(c *Call) {
	if c.keyLabel == "" || c.request != nil || c.op == opGet || s.vague[c.keyLabel] != "" {
		return
	}
	if s.vague == nil {
		s.vague = map[string]string{}
	}
	s.vague[strings.Clone(c.keyLabel)] = c.problem
}

// indexOf returns the index of the write's log entry. It is 0 if the write is not known to
// have taken effect.
func (c *Call) indexOf(o replay.Outcome) uint64 {
	if o.Entry == nil || c.Effect == MayTake && o.Fate != replay.FateApplied && o.Fate != replay.FateCommitted {
		return 0
	}
	return facts.IndexOf(o.Entry)
}

func callOf(m replay.MachineView, read bool) Call {
	c := Call{Name: m.Name(), ID: m.ID(), Node: m.Node(), Command: m.Label(), Start: m.Born(), from: m.BornEvent(), to: open}
	c.Ordinal, _ = strconv.Atoi(m.Subject())
	c.never = m.Abandoned() && !m.Interrupted()
	c.unrecorded = m.Interrupted()
	stale, hash := false, ""
	for _, a := range m.Attrs() {
		switch a.Key {
		case catalog.AttrTold:
			c.Told, c.End, c.to, c.Answered = a.Text, a.At, a.Event, true
		case catalog.AttrResult:
			c.Result = a.Text
		case catalog.AttrResultHash:
			hash = a.Text
		case catalog.AttrStored:
			c.Stored = a.Text
		case catalog.AttrClient:
			c.Client = a.String()
		case catalog.AttrPath:
			stale = a.Text == catalog.PathStale
		}
	}
	c.parse(read)
	switch {
	case stale && read:
		c.Effect = Stale
	case c.Told == catalog.ToldOK:
		c.Effect = Took
		c.observe(hash)
	case read, c.Stored == catalog.StoredNever:
		c.Effect = None
	default:
		c.Effect = MayTake
	}
	return c
}

// parse reads the operation from the call's label. Key stays empty if it is unknown.
func (c *Call) parse(read bool) {
	label, cut := catalog.ParseClipped(c.Command)
	request := catalog.ParseRequest(label.Kept)
	name, rest := request.Verb, request.Args
	key, args, ok := scan(rest)
	known, isOp := ops[name]
	keyLabel := strings.TrimSuffix(rest[:len(rest)-len(args)], " ")
	if ok && !key.isWhole() {
		c.keyLabel = keyLabel
	}
	if cut && ok && (args != "" || strings.HasSuffix(rest, " ")) && isOp {
		c.Key = keyLabel
		c.problem = "the recording keeps no values of " + c.Name
		return
	}
	switch {
	case cut:
		c.problem = "the recording keeps no keys"
		return
	case !isOp || !ok || read != (known.op == opGet):
		c.problem = "what the client asked is not understood"
		return
	}
	c.op, c.Key = known.op, keyLabel
	if !key.isWhole() {
		c.clipped = true
		c.problem = "the key is too long to be recorded whole"
		return
	}
	var texts []string
	for args != "" {
		var arg shownText
		if arg, args, ok = scan(args); !ok || len(texts) == known.most {
			c.problem = "the arguments of " + c.Name + " are not understood"
			return
		}
		// No command has the value that a background client has read, and expects in its cas.
		isExpected := c.op == opCAS && len(texts) == 0 && c.Client != ""
		texts = append(texts, arg.text)
		switch {
		case arg.isWhole():
		case isExpected:
			c.expectsLike = arg
		default:
			c.clipped = true
			c.problem = fmt.Sprintf("an argument of %s is too long to be recorded whole", c.Name)
		}
	}
	if len(texts) < known.least {
		c.problem = "the arguments of " + c.Name + " are not understood"
	}
	if c.problem == "" && !c.setArgs(texts) {
		c.problem = "the number of " + c.Name + " is out of range"
	}
}

// setArgs sets what the operation does. There are as many arguments as it needs. It reports false if a number is out of range.
func (c *valueChange) setArgs(args []string) bool {
	c.by = 1
	if len(args) == 0 {
		return true
	}
	c.text = args[len(args)-1]
	switch c.op {
	case opSet:
		c.leaves = valueOf(c.text)
	case opCAS:
		c.expects, c.leaves = valueOf(args[0]), valueOf(c.text)
	case opIncr:
		var err error
		c.by, err = strconv.ParseInt(c.text, 10, 64)
		return err == nil
	}
	return true
}

// observe reads the value in the answer. hash is the hash of the whole value, if recorded.
func (c *Call) observe(hash string) {
	if c.Result == "" {
		return
	}
	if c.Result == noValue {
		c.saw = observedValue{known: true, none: true}
		return
	}
	_, cut := catalog.ParseClipped(c.Result)
	t, rest, ok := scan(c.Result)
	_, lacksHash := catalog.ParseClipped(hash) // only the hash tells long values apart
	if cut || !ok || rest != "" || lacksHash {
		c.problem = cmp.Or(c.problem, c.resultProblem())
		return
	}
	c.saw = observe(t, hash)
}

func (c *Call) resultProblem() string { return "the result of " + c.Name + " is not recorded whole" }
