package periods

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// EventKind says what an event is. The values are the words in JSON.
type EventKind string

// The kinds of events, with what they have besides a Node.
const (
	Command    EventKind = "command" // Text and Effect. The user has injected or ended a fault, changed the load, or asked for a change
	Start      EventKind = "start"
	Stop       EventKind = "stop"       // Led
	Crash      EventKind = "crash"      // Led, and a Text if raft has panicked
	Unrecorded EventKind = "unrecorded" // the recording of a real server ends
	Leader     EventKind = "leader"     // Term, and Won if its election is recorded
	StepDown   EventKind = "step-down"  // Why
	Members    EventKind = "members"    // Text
	Install    EventKind = "install"    // Index
	Restore    EventKind = "restore"    // Index, Writes and AtLeast
	Truncation EventKind = "truncation" // Index and Entries, unless a trace lacks them
	Deadlock   EventKind = "deadlock"   // Text is the follower
	Failure    EventKind = "failure"    // Text is the error that a transfer, a restore or a change of the members got. A trace has no Text
	Violation  EventKind = "violation"  // Text is the invariant
)

// Event is something that was observed. Its texts are as recorded.
type Event struct {
	At   sm.Time
	Kind EventKind
	Node string

	Position  int      // in the run
	Operation cond.Ref // zero if it has no machine
	Until     sm.Time  // of a shutdown: the next start. Of the command stop: the shutdown. It is At for other events
	IsPlanned bool     // it is a command or a crash of an injected truncation
	IsTraced  bool     // it is a Truncation or a Failure in a trace of dqlite

	IsOfServer bool // it is the Crash of a real server
	IsAbrupt   bool // it is a Crash or an Unrecorded, and the server's last moments are missing

	Effect      CommandEffect
	Text        string
	Term, Index uint64
	Entries     uint64
	Led, Won    bool
	Why         facts.StepDown // without its machine
	Writes      int            // that were acknowledged, and are undone
	AtLeast     bool           // a long run may have had more of them
	Election    cond.Ref       // that a Leader has Won

	// A Crash can be a power cut, also of a node that is down. The others are zero if its cache was empty.
	IsPowerCut bool
	Outage     rules.Outage
	CutBy      int // the position of the command

	Words narrate.CommandClauses // of a Command

	IsToNonvoter bool // a Command transfers the leadership to a node without a vote

	IsRepairable bool // a Violation only says that a power cut has left a write without its majority

	// Only Folded sets these.
	Repeats int
	LastAt  sm.Time

	postscript string // to the Text of a panic: see rules.Tampering
	isRoutine  bool   // it is a part of the cluster's first start
	command    grammar.Command

	// The node and the entry that the plan of an event names, if it does.
	loser string
	lost  uint64

	HeldStall facts.HeldStall // zero unless a Violation is one
}

// RunOrigin says what kind of run a table is about.
type RunOrigin struct {
	HasCauses bool   // a trace of dqlite shows no causes
	Zero      string // for real servers: the time of day at 0 s
	Unlisted  int    // events beyond eventsMax, which have no borders either
}

// eventsMax bounds the memory of an [EventLog].
const eventsMax = 2048

// EventLog has the observed events of a run. The zero value is ready.
type EventLog struct {
	Since  sm.Time // what happened before is left out
	Events []Event // in order
	RunOrigin

	earlier []Event // see Table.Earlier

	next     int // the position at which it continues
	isBegun  bool
	gaps     []latency.TimeSpan // without a leader, in order. The last one may last forever
	leader   Event              // the newest
	firstLed sm.Time
	members  string
	plan     catalog.Plan // of a truncation, with the commands that are still to come

	overdueAt sm.Time // of the newest violation that was listed before the next event had come
}

// Fork returns a copy that continues on its own.
func (l EventLog) Fork() EventLog {
	l.Events = slices.Clone(l.Events)
	l.gaps = slices.Clone(l.gaps)
	return l
}

// Read reads a part of a run, as far as it has not.
func (l *EventLog) Read(p window.Part) {
	t := p.Timeline()
	if !l.isBegun {
		l.begin(p)
	}
	from := max(l.next, p.From)
	l.next = max(l.next, p.Events())

	var found []Event
	commands := p.Commands()
	first, _ := slices.BinarySearch(commands, uint32(from))
	for _, i := range commands[first:] {
		if isListed(t.CommandAt(int(i))) {
			found = append(found, commandEvent(t, i))
		}
	}
	for i := t.NextNotable(from-1, 1); i >= 0 && i < p.Events(); i = t.NextNotable(i, 1) {
		found = l.appendNotable(found, t, i)
	}
	found = appendFailures(found, p.View, from)
	found = appendPowerCuts(found, p.View, from)
	l.markPlanned(t, commands[first:], found)
	if p.Last {
		found = l.appendOverdue(found, p.View)
	}

	slices.SortStableFunc(found, inOrder)
	for _, e := range found {
		l.add(e)
	}
}

func inOrder(a, b Event) int {
	return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Position, b.Position))
}

func (l *EventLog) begin(p window.Part) {
	t := p.Timeline()
	before := t.At(p.From)
	l.isBegun = true
	l.HasCauses = t.Records().Raft
	if p.From > 0 {
		l.Since = max(p.Since, before.Now())
		l.earlier = faultsIn(before)
	}
	if t.Joined() {
		l.Zero = t.Calendar().Short(0)
	}

	l.members = membersOf(before)
	l.leader = leaderOf(before)
	l.noteLeaderless(before)
}

func (l *EventLog) add(e Event) {
	if e.Kind == Violation && l.hasViolation(e.Text, e.At) {
		return
	}
	if crash := l.crashBy(e); crash != nil {
		crash.Outage = e.Outage
		crash.CutBy = e.CutBy
		return
	}
	isTooOld := len(l.Events) > 0 && e.At < l.Events[len(l.Events)-1].At // times in a damaged recording can go back
	if len(l.Events) == eventsMax || isTooOld {
		l.Unlisted++
		return
	}

	e.detach()
	e.Until = e.At
	if e.Kind == Stop || is[grammar.Stop](e.command) {
		e.Until = facts.Forever
	}
	l.endShutdowns(e)
	l.Events = append(l.Events, e)
}

// detach makes all texts of an event detached.
func (e *Event) detach() {
	for _, text := range []*string{&e.Node, &e.Text, &e.Why.Node, &e.Why.Peer} {
		*text = cloneText(*text)
	}
	for i, silent := range e.Why.Silent {
		e.Why.Silent[i].Peer = cloneText(silent.Peer)
	}
}

// hasViolation reports whether an invariant is listed for the newest instant. One step can break it for many entries or nodes.
func (l *EventLog) hasViolation(rule string, at sm.Time) bool {
	for _, e := range slices.Backward(l.Events) {
		if e.At != at {
			break
		}
		if e.Kind == Violation && e.Text == rule {
			return true
		}
	}
	return false
}

// isListed reports whether a command is an event. If it takes effect at once, what it does to the node is the event.
func isListed(c grammar.RecordedCommand) bool {
	switch typed := c.Done().(type) {
	case grammar.Write:
		return typed.Times > Handful || isLargeWrite(typed)
	case nil, grammar.Crash, grammar.Restart, grammar.Start:
		return false
	case grammar.Client, grammar.ClientStop, grammar.Snapshot:
		return true
	}
	return slices.Contains([]grammar.VerbClass{grammar.FaultClass, grammar.RepairClass, grammar.AdminClass, grammar.EditClass}, c.Class)
}

func violationEvent(b rules.Violation, at sm.Time, position int) Event {
	stall, _ := facts.HeldStallOf(b)
	return Event{At: at, Position: position, Kind: Violation, Text: b.Rule, IsRepairable: facts.LacksMajority(&b.Reason), HeldStall: stall}
}

// Overdue returns the violations in the silence at the end of a run, if v is that end. Their events have the last position.
func Overdue(v replay.View) []rules.Violation {
	t := v.Timeline()
	if v.Events() < t.Events() {
		return nil
	}
	return v.BrokenRules()[t.At(v.Events()).CountBroken(""):]
}

// appendOverdue appends the violations after the last event of a run that are not listed yet.
func (l *EventLog) appendOverdue(all []Event, end replay.View) []Event {
	listed := l.overdueAt
	for _, b := range Overdue(end) {
		if b.At > listed && b.At >= l.Since {
			all = append(all, violationEvent(b, b.At, end.Events()-1))
			l.overdueAt = b.At
		}
	}
	return all
}

// appendNotable appends the events that a notable event of the run shows.
func (l *EventLog) appendNotable(all []Event, t *replay.Timeline, i int) []Event {
	raw, then := t.Event(i), t.At(t.EndOfInstant(i))
	for _, b := range t.BrokenAt(i) {
		if isListed := rules.IsLiveness(b.Rule) && b.At <= l.overdueAt; !isListed {
			all = append(all, violationEvent(b, raw.At, i))
		}
	}

	if m := t.At(i + 1).Machine(raw.Machine); m.Known() && facts.IsMove(raw.Type) {
		e := Event{At: raw.At, Position: i, Node: m.Node(), Operation: m.Ref()}
		if e.describe(then, m, i); e.Kind != "" {
			all = append(all, e)
		}
	}

	if now := leaderOf(then); now.Node != "" && (now.Term > l.leader.Term || now.Won && now.At > l.leader.At) {
		now.isRoutine = l.leader.Node == ""
		now.Position = i
		if now.isRoutine {
			l.firstLed = now.At
		}
		l.leader = now
		all = append(all, now)
	}
	if now := membersOf(then); now != "" && now != l.members {
		if l.members != "" {
			all = append(all, Event{At: raw.At, Position: i, Kind: Members, Text: now})
		}
		l.members = now
	}
	l.noteLeaderless(then)
	return all
}

// appendFailures appends the requests of administrators that have got an error, from a position on.
func appendFailures(all []Event, v replay.View, from int) []Event {
	//raftscope:covers adminRequestKind
	for _, kind := range [...]*sm.Kind{catalog.Transfer, catalog.ConfigChange, catalog.UserRestore} {
		for event, m := range v.Finished(kind, from) {
			request := v.Of(m)
			if told := request.Text(catalog.AttrTold); told != "" && told != catalog.ToldOK {
				all = append(all, Event{At: request.Since(), Position: event, Kind: Failure, Node: m.Node(), Operation: m.Ref(), Text: told})
			}
		}
	}
	return all
}

// describe completes the event for the move of a machine at a position. It leaves the Kind empty if that is none.
func (e *Event) describe(then replay.View, m replay.MachineView, event int) {
	switch kind, state := m.Kind().Model(), m.StateName(); {
	case kind == catalog.Node:
		e.describeNode(then, m, event)
	case kind == catalog.Install && state == catalog.Done:
		e.Kind = Install
		e.Index = m.Number(catalog.AttrLastIndex)
	case kind == catalog.UserRestore && m.State() == catalog.UserRestoreRestored:
		e.Kind = Restore
		e.Index = then.Of(m.Machine).Number(catalog.AttrBackup)
		e.Writes, e.AtLeast = countUndoneWrites(then, e.Index, m.Born())
	case kind == catalog.Truncate && state == catalog.Done:
		first, last, _ := m.Range()
		e.Kind = Truncation
		e.Index = first
		e.Entries = last - first + 1
	case kind == catalog.Replication && state == catalog.Stuck:
		e.Kind = Deadlock
		_, e.Text, _ = m.Ends()
	case kind != m.Kind().Ordinary():
		e.describeTraced(m)
	}
}

// describeTraced is describe for an operation of dqlite. It leaves statements to the counts of the writes.
func (e *Event) describeTraced(m replay.MachineView) {
	kind := m.Kind().Ordinary()
	switch {
	case m.Failed() && (catalog.IsDisk(kind) || kind == catalog.AppendFollower):
		e.Kind = Failure
	case kind == catalog.Truncate && !m.Open():
		e.Kind = Truncation
		if first, last, ok := m.Range(); ok {
			e.Index = first
			e.Entries = last - first + 1
		}
	}
	e.IsTraced = true
}

func (e *Event) describeNode(then replay.View, life replay.MachineView, event int) {
	isBirth := life.BornEvent() == event
	e.Led = !isBirth && life.Kind().StateName(life.StateBefore()) == catalog.Leader
	switch state := life.StateName(); {
	case then.Of(life.Machine).IsRecovery() && state != catalog.Crashed: // raft does not run in it
	case isBirth && !life.Resumed():
		e.Kind = Start
		e.isRoutine = then.Node(e.Node).Life <= 1 && then.NewestLeader() == ""
	case isBirth:
	case state == catalog.Crashed:
		e.Kind = Crash
		reason := then.Of(life.Machine).Text(catalog.AttrReason)
		crash := catalog.ParseCrash(reason)
		e.IsPowerCut = crash.Cause == catalog.CrashPower
		e.IsOfServer = then.Timeline().Joined()
		e.IsAbrupt = catalog.EndsAbruptly(reason)
		if crash.IsPanic() {
			e.Text = reason
			e.postscript = facts.TamperingBeforePanic(then, then.Of(life.Machine)).Postscript()
		}
	case state == catalog.Stopped:
		e.Kind = Stop
	case state == catalog.Unseen:
		e.Kind = Unrecorded
		e.IsAbrupt = catalog.EndsAbruptly(then.Of(life.Machine).Text(catalog.AttrReason))
	case e.Led && state != catalog.Leader:
		e.Kind = StepDown
		e.Why, _ = facts.StepDownAfter(then, e.Node, event)
		e.Why.By = replay.MachineView{} // it would keep its timeline in memory
	}
}

// countUndoneWrites counts the acknowledged writes that a restore, which began at a time, has taken out of the data. backup is the last
// entry that it keeps.
func countUndoneWrites(v replay.View, backup uint64, began sm.Time) (writes int, atLeast bool) {
	before := facts.ViewAt(v, began-1)
	loaded := v.Timeline().At(v.Timeline().FirstEvent())
	for _, exec := range v.ByKind(catalog.Exec) {
		o := v.Outcome(exec)
		if o.Told == catalog.ToldOK && v.UndoneByBackup(o.Entry) && !before.UndoneByBackup(o.Entry) {
			writes++
		}
	}
	return writes, slices.ContainsFunc(loaded.Nodes(), func(node string) bool { return loaded.Node(node).Last > backup })
}

// leaderOf returns the event for the leader in the highest term. Its Node is empty if there is none.
func leaderOf(v replay.View) Event {
	e := Event{At: v.Now(), Kind: Leader}
	if v.Records().Gaps {
		e.Node, e.Term = v.PresumedLeader()
	}
	if n := v.Node(v.NewestLeader()); n.Name != "" && n.Term >= e.Term {
		life := v.Newest(catalog.Node, n.Name)
		e.Node, e.Term = n.Name, n.Term
		e.Won = life.Since() == v.Now() && life.Born() != v.Now()
		if election := v.Newest(catalog.Election, n.Name); e.Won && election.Known() {
			e.Election = election.Ref()
		}
	}
	return e
}

// membersOf returns the configuration that the cluster uses, or "" if that is not known.
func membersOf(v replay.View) string {
	members := v.Cluster()
	if members == nil || len(members.Voters) == 0 || v.NewestLeader() == "" {
		return ""
	}
	text := strings.Join(slices.Sorted(slices.Values(members.Voters)), " ")
	if len(members.Others) > 0 {
		text += ", and without a vote " + strings.Join(slices.Sorted(slices.Values(members.Others)), " ")
	}
	return text
}

// eventsUntil counts the events up to a moment.
func (l *EventLog) eventsUntil(at sm.Time) int {
	return sort.Search(len(l.Events), func(i int) bool { return l.Events[i].At > at })
}

// after returns the time of the first event after a moment, or facts.Forever.
func (l *EventLog) after(at sm.Time) sm.Time {
	next := l.eventsUntil(at)
	if next == len(l.Events) {
		return facts.Forever
	}
	return l.Events[next].At
}

// around counts the events that share the time of an answer.
func (l *EventLog) around(answer CallSample) (earlier, later int) {
	first := sort.Search(len(l.Events), func(i int) bool { return l.Events[i].At >= answer.At })
	for i := first; i < len(l.Events) && l.Events[i].At == answer.At; i++ {
		if l.Events[i].Position > answer.Position {
			later++
		} else {
			earlier++
		}
	}
	return earlier, later
}

// listed returns the events for a table that begins at a time, up to another one. The cluster's first start only matters
// if clients have met it.
func (l *EventLog) listed(begins, until sm.Time) []Event {
	return slices.DeleteFunc(slices.Clone(l.Events), func(e Event) bool { return e.At > until || e.isRoutine && e.At <= begins })
}
