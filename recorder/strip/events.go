package strip

import (
	"strconv"
	"strings"

	"raftscope/recorder/strip/clip"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Stripper strips the events of one run. It adds and drops none, so numbers of events and machines stay valid. It is not safe for
// concurrent use.
type Stripper struct {
	limit  clip.Limit
	secret hashSecret

	queue []sm.Event // the result of the last call, and then the events that wait
	done  int        // how long that result is

	note      string     // of the last command, if that was a note
	builtIn   bool       // the cluster runs raftscope's key-value store
	joined    bool       // the run comes from real servers
	snapshots machineSet // the machines whose bytes are a snapshot's
	foreign   machineSet // the machines of unknown kinds
}

// New returns a Stripper with a new secret.
func New(limit clip.Limit) *Stripper {
	return &Stripper{limit: limit, secret: newSecret(), snapshots: machineSet{}, foreign: machineSet{}}
}

// machineSet is a set of machines that takes about a bit for each.
type machineSet map[sm.ID]uint64

func (s machineSet) add(id sm.ID)      { s[id/64] |= 1 << (id % 64) }
func (s machineSet) has(id sm.ID) bool { return s[id/64]>>(id%64)&1 != 0 }

// Strip returns stripped copies of the next events, which are valid until the next call. It may hold back the last few, so call
// Rest at the end.
func (s *Stripper) Strip(events []sm.Event) []sm.Event { return s.strip(events, false) }

// Rest returns the events that Strip has held back.
func (s *Stripper) Rest() []sm.Event { return s.strip(nil, true) }

func (s *Stripper) strip(events []sm.Event, last bool) []sm.Event {
	s.queue = append(append(s.queue[:0], s.queue[s.done:]...), events...)
	for s.done = 0; s.done < len(s.queue); s.done++ {
		members, decided := listsMembers(s.queue[s.done:])
		if !decided && !last {
			break
		}
		s.queue[s.done] = s.event(&s.queue[s.done], members)
	}
	return s.queue[:s.done]
}

// typeWithin is how many events after its birth an entry has its type at the latest.
const typeWithin = 64

// listsMembers reports whether the first event is the birth of a configuration entry. Its label is no proof, because an app's
// command can be any text.
func listsMembers(events []sm.Event) (yes, decided bool) {
	born := &events[0]
	if born.Type != sm.Born || born.Kind != catalog.Entry.Name() {
		return false, true
	}
	if _, cut := catalog.ParseClipped(born.Text); !cut && !strings.HasPrefix(born.Text, catalog.TypeConfiguration) { // earlier releases cut these too
		return false, true
	}
	for _, e := range events[:min(len(events), typeWithin)] {
		if e.Type == sm.Attributed && e.Machine == born.Machine && e.Key == catalog.AttrType {
			return e.Text == catalog.TypeConfiguration, true
		}
	}
	return false, len(events) >= typeWithin
}

// event returns an event with only the fields that its type uses.
func (s *Stripper) event(e *sm.Event, listsMembers bool) sm.Event {
	left := *e
	left.Kind, left.Key, left.Text, left.Num = "", "", "", 0
	switch e.Type {
	case sm.Born:
		left.Kind = e.Kind
		if left.Key, left.Text = s.birth(e); listsMembers {
			left.Text = e.Text
		}
	case sm.Linked:
		left.Key = e.Key
	case sm.Attributed:
		left.Key = e.Key
		if n, known := s.number(e); known {
			left.Num = n
		} else {
			left.IsText, left.Text = true, s.attribute(e)
		}
	case sm.Failed:
		left.Num, left.Text = e.Num, s.limit.Error(e.Text)
	case sm.Violation:
		left.Text = s.unless(violations(), e.Text)
	case sm.Log:
		left.Key, left.Text = e.Key, s.limit.Line(e.Text)
	case sm.Command:
		s.follow(e.Text)
		left.Text = commandStripper{s.limit}.command(e.Text)
	case sm.Note:
		var known bool
		if left.Text, known = s.remark(e); known {
			left.Key, left.Num = e.Key, e.Num
		}
	}
	return left
}

// unless cuts a text that is not in a list.
func (s *Stripper) unless(known *clip.List, text string) string {
	if known.Has(text) {
		return text
	}
	return s.limit.Text(text)
}

// follow remembers what a command says about later events.
func (s *Stripper) follow(command string) {
	if s.note = ""; strings.HasPrefix(command, notePrefix) {
		s.note = command[len(notePrefix):]
	}
	if verb, options, _ := strings.Cut(command, " "); verb == "cluster" {
		s.builtIn = !strings.Contains(" "+options, " app=")
	}
}

// birth returns the subject and the label of a new machine.
func (s *Stripper) birth(e *sm.Event) (subject, label string) {
	//raftscope:covers clientCallKind
	switch kind := kinds()[e.Kind]; kind {
	case nil:
		s.foreign.add(e.Machine)
		return s.limit.Text(e.Key), s.limit.Text(e.Text)
	case catalog.Exec, catalog.Read, catalog.Apply, catalog.Entry, catalog.FSMApply:
		if subject = e.Key; strings.Trim(subject, "0123456789/") != "" {
			subject = s.limit.Text(subject)
		}
		return subject, s.request(kind, e)
	case catalog.Snapshot, catalog.Restore, catalog.InstallRPC, catalog.Install:
		s.snapshots.add(e.Machine)
	case catalog.Join:
		s.joined = true
	}
	return e.Key, s.unless(labels(), e.Text)
}

// request strips the label of a client's call or of an entry.
func (s *Stripper) request(kind *sm.Kind, e *sm.Event) string {
	ofRaft := !catalog.IsCall(kind) && (e.Text == catalog.TypeNoOp || e.Text == catalog.TypeBarrier || e.Text == catalog.TypeConfiguration)
	if ofRaft || s.joined && catalog.ParseLabel(e.Text).Form == catalog.LabelSize {
		return e.Text
	}
	if kind != catalog.Entry {
		return s.limit.Text(e.Text)
	}
	limit := s.limit
	if s.builtIn && catalog.ParseRequest(e.Text).Verb == catalog.VerbAdd { // the rules must know that it does harm if it is applied twice
		limit = max(limit, clip.Limit(len(catalog.VerbAdd+" ")))
	}
	left := limit.Text(e.Text)
	if _, cut := catalog.ParseClipped(left); cut {
		left += s.secret.tag(e.Key, e.Text)
	}
	return left
}

// number returns what stays of an attribute. known is false unless it is a number of raft or raftscope.
func (s *Stripper) number(e *sm.Event) (n int64, known bool) {
	switch {
	case e.IsText, s.foreign.has(e.Machine), !numberKeys[e.Key] && !sm.IsReal(e.Key):
		return 0, false
	case snapshotKeys[e.Key], byteKeys[e.Key] && s.snapshots.has(e.Machine):
		return clip.Size(e.Num), true
	}
	return e.Num, true
}

// attribute strips any other attribute.
func (s *Stripper) attribute(e *sm.Event) string {
	text := e.Text
	switch {
	case !e.IsText:
		return s.limit.Text(strconv.FormatInt(e.Num, 10))
	case e.Key == catalog.AttrBroken:
		if b, ok := catalog.ParseBroken(text); ok && ruleName().MatchString(b.Rule) {
			return catalog.Broken{Rule: b.Rule, Sentence: s.limit.Text(b.Sentence)}.String()
		}
	case e.Key == catalog.AttrResultHash, hashKeys[e.Key] && s.foreign.has(e.Machine):
		return clip.Limit(0).Text(text)
	case s.foreign.has(e.Machine):
	case nameKeys[e.Key], e.Key == catalog.AttrResult && text == catalog.ResultNone, e.Key == catalog.AttrReason && isOwnReason(text):
		return text
	case hashKeys[e.Key]:
		return s.secret.state(text)
	case e.Key == catalog.AttrTold, e.Key == catalog.AttrReason, e.Key == catalog.AttrUnchecked:
		return s.limit.Error(text)
	case e.Key == catalog.AttrPanic:
		if p, ok := catalog.ParsePanic(text); ok {
			p.Text = s.limit.Text(p.Text)
			return p.String()
		}
	case e.Key == catalog.AttrFault:
		if f, ok := catalog.ParseFault(text); ok {
			return strings.TrimSuffix(text, f.Error) + s.limit.Error(f.Error)
		}
	}
	return s.limit.Text(text)
}

var ruleName = clip.Lazy(`^[a-z][a-z0-9-]{0,39}$`)

// isOwnReason reports whether a reason has a known form that quotes no error.
func isOwnReason(text string) bool {
	rejected := catalog.ParseRejection(text).Cause
	return rejected != 0 && rejected != catalog.RejectStoreFailed || catalog.ParseRefusal(text).Cause != 0 ||
		catalog.ParseCrash(text).Cause == catalog.CrashInjected || catalog.ParseCrash(text).Cause == catalog.CrashPower
}

// remark strips a note. It is known if a user has written it, or if it has a form of raftscope. Other notes can quote an app.
func (s *Stripper) remark(e *sm.Event) (text string, known bool) {
	_, _, forged := catalog.ParseForged(e.Text)
	_, isOfCache := catalog.ParseCacheNote(e)
	_, planned := catalog.ParsePlan(e.Text)
	switch {
	case e.Key == catalog.NoteMark:
		return s.limit.Mark(e.Text), true
	case e.Key == catalog.NoteApplyError:
		return catalog.SaysReturned + s.limit.Text(strings.TrimPrefix(e.Text, catalog.SaysReturned)), true
	case e.Text == s.note, planned:
		return commandStripper{s.limit}.plan(e.Text), true
	case forged, isOfCache, e.Key == catalog.NoteGap, notes().Has(e.Text):
		return e.Text, true
	}
	return s.limit.Text(e.Text), false
}

// Alike reports whether two attributes, failures or log lines may only differ because one of them is stripped, or both.
func Alike(a, b sm.Event) bool {
	// Stripping keeps an event's type. Other types than these three need a Stripper that has followed the run.
	standsAlone := a.Type == sm.Attributed || a.Type == sm.Failed || a.Type == sm.Log
	if a.Type != b.Type || !standsAlone {
		return false
	}
	if isSize := snapshotKeys[a.Key] || byteKeys[a.Key]; isSize && (a.Num == clip.Size(b.Num) || b.Num == clip.Size(a.Num)) {
		a.Num = b.Num
		return sm.SameEvent(a, b)
	}
	var blank Stripper
	x, y := blank.event(&a, false), blank.event(&b, false)
	isStripped := func(e, left sm.Event) bool { return e == left || IsKeyed(e.Text) || clipped().MatchString(e.Text) }
	return sm.SameEvent(x, y) && (isStripped(a, x) || isStripped(b, y))
}

var clipped = clip.Lazy(`\[\d+ bytes\]`)
