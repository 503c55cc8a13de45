package replay

import (
	"iter"
	"maps"
	"slices"

	"raftscope/replay/grammar"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A window of a long run only has the earlier events that its keyframe carries. If a reader needs another one, it silently gets
// another answer than in a short run. A keyframe already has what is open, all notes, the commands with a lasting effect, the
// newest machines of each kind, and the newest value of each of their attributes.
//
// To carry what a new fact needs besides:
//
//  1. Keep its events or machines in selection below. A node's list of steps goes into state.
//  2. If it also depends on events that are left out, like a total, store the value: View.factsOf in replay/keyframe.go.
//     Add a field to Life in replay/keyframe/keyframe.go, and read it back in Timeline.restore.
//  3. If its reader looks back by a count or a time, both sides use one constant from replay/keyframe/kept.go.
//  4. If only the tree of an old operation needs it, pin it instead, as replay/window/pin_removal.go does. The events of that
//     operation's own time need nothing, because replay/window/pin_lifetime.go loads them.
//  5. Add the question to ofMoment in replay/window/load_answers_test.go, or to ofMachine there. Use a run in which the fact is
//     several windows old, and see the test fail without your change.
//  6. Raise indexVersion in replay/window/index_codec.go, and then update the golden file of TestIndexVersion.
//
// Then run these tests, and compare your command's output with and without RAFTSCOPE_WINDOW=1500:
//
//	go test -tags slow ./replay/window -run 'Windows|IndexVersion'

// How much of the past a keyframe carries, besides all that is still open. Package keyframe has the limits that readers share.
const (
	busyKept    = 8    // machines of a kind on a node, if each write makes some
	awaitedKept = 1024 // more machines of the other kinds than keyframe.RareKept, from the time of an open write
	marginKept  = 64   // entries before a node's applied index, and after its last one
	eventsKept  = 256  // the newest ones of a machine, and the newest routine commands
)

// keyframeSelector chooses the events of a keyframe.
type keyframeSelector struct {
	View
	machines    map[*Machine]followedLinks
	events      map[uint32]bool
	waitsSince  uint32 // the birth of the oldest open write, or else the end
	withBacklog bool   // all entries that a node has not applied. Without it, only those at both ends
}

// followedLinks says which links of a kept machine have been followed.
type followedLinks uint8

const (
	toCauses followedLinks = 1 << iota
	toEffects
	toCopies
	toAll = toCauses | toEffects | toCopies
)

// selection returns the positions of the events that a keyframe after v carries, ascending. Only the writer may call it.
func (v View) selection(withBacklog bool) []uint32 {
	s := keyframeSelector{v, map[*Machine]followedLinks{}, map[uint32]bool{}, v.n, withBacklog}
	for _, write := range v.Unfinished(catalog.Exec) {
		s.waitsSince = min(s.waitsSince, write.born)
	}

	s.event(v.n - 1)
	s.operations()
	s.queues()
	s.commandsAndNotes()
	for l := range v.eachLife {
		s.log(l)
		s.replication(l)
		s.stepDown(l)
		s.inheritance(l)
		s.pauses(l)
	}
	for _, then := range v.samples() {
		s.state(then)
	}
	s.remembered()
	s.truncation()
	for m := range s.machines {
		s.eventsOf(MachineView{m, v.n})
	}
	return slices.Sorted(maps.Keys(s.events))
}

// keep keeps a machine, which may be nil, and those that it reaches.
func (s *keyframeSelector) keep(m *Machine, far followedLinks) {
	had, kept := s.machines[m]
	if m == nil || kept && had&far == far {
		return
	}
	s.machines[m] = had | far
	w, more := MachineView{m, s.n}, far&^had
	if more&toCopies != 0 && m.model() == catalog.Entry && m.key != nil {
		s.index(m.key.Index, m.key.Index)
	}
	if !kept && catalog.IsCall(m.model()) { // the outcome of a call depends on all of its attempts
		s.keep(w.retried(false).Machine, toEffects|toCopies)
		s.keep(w.retried(true).Machine, toEffects|toCopies)
	}
	for _, direction := range []followedLinks{toCauses, toEffects} {
		if more&direction == 0 {
			continue
		}
		left := eventsKept // a node or a compaction can have any number of effects
		if m.model() == catalog.Entry {
			left = keyframe.StreakKept // any request that has carried it can be the one that its write waits for
		}
		w.linksBack(direction == toEffects, func(l Link) bool {
			s.keep(l.Machine, direction|far&toCopies)
			left--
			return left > 0
		})
	}
}

// event keeps an event, with its machine.
func (s *keyframeSelector) event(at uint32) {
	w := s.t.rows.at(at)
	if w == &noRow {
		return
	}
	s.events[at] = true
	s.keep(s.t.machine(sm.ID(w.machine)), 0)
}

// index keeps all entries that any node has ever had at some indexes.
func (s *keyframeSelector) index(from, to uint64) {
	for _, n := range s.t.roster.Load().nodes {
		for _, life := range tail(items(&n.lives), keyframe.RareKept) {
			all := life.value.log.allCells()
			for _, c := range all[cellAt(all, from):] {
				if c.index > to {
					break
				}
				for m := c.m.key.top.Load(); m != nil; m = m.key.below {
					s.keep(m, 0)
				}
			}
		}
	}
}

// operations keeps the machines that may still move, and the newest ones of each kind.
func (s *keyframeSelector) operations() {
	for _, k := range items(&s.t.kindList) {
		far := toAll
		if catalog.IsLongLived(k.model) { // all that happens on a node is their effect
			far = 0
		}
		for _, m := range k.openings.open {
			switch {
			case k.model != catalog.Entry: // a restarted node's entries stay open although its snapshot has them
				s.keep(m, far)
			case s.Of(m).MayBeOutdated(): // a window takes a forgotten entry for an applied one
				s.keep(m, 0)
			}
		}
		if far != 0 && !catalog.IsFrequent(k.model) {
			far = toCauses
		}
		for _, g := range items(&k.groups) {
			s.newest(g, far)
		}
	}
	for _, m := range s.t.held.open {
		s.keep(m, toAll)
	}
	for m := range s.t.awaited {
		s.keep(m, toAll)
	}
}

// queues keeps the appends that an open write may have waited for, from the one that ran when it came. No link leads to them.
func (s *keyframeSelector) queues() {
	for _, write := range s.Unfinished(catalog.Exec) {
		all := s.ByKindOn(catalog.Append, write.Node())
		next := len(bornBefore(all, write.born))
		for _, m := range all[max(0, next-1):min(next+busyKept, len(all))] {
			s.keep(m, 0)
		}
	}
}

// newest keeps the newest machines of a group, and the late messages in it.
func (s *keyframeSelector) newest(g *machineGroup, far followedLinks) {
	all, busy := items(&g.machines), catalog.IsFrequent(g.kind.model)
	count := busyKept
	if !busy {
		awaited := len(all) - len(bornBefore(all, s.waitsSince)) // an open write may have waited for these
		count = keyframe.RareKept + min(awaited, awaitedKept)
	}
	for _, m := range tail(all, count) {
		s.keep(m, far)
		if m.model() == catalog.Election { // its no-op is the rival of the old leader's entries
			s.keep(s.Of(m).effect(catalog.Entry, "").Machine, 0)
		}
	}
	if !busy {
		s.streak(all, func(m MachineView) bool { return !m.Open() && !m.Failed() })
	}
	if failed, ok := g.kind.State(catalog.Failed); ok && catalog.IsMessage(g.kind.model) {
		for _, m := range all {
			if unpackState(m.now.Load()) != failed {
				continue
			}
			if _, late := s.Late(m); late || s.Of(m).effect(catalog.AppendFollower, "").isOpen() {
				s.keep(m, toCauses|toEffects)
			}
		}
	}
}

// streak keeps the newest of some machines, back to the first one that has ended well.
func (s *keyframeSelector) streak(all []*Machine, endedWell func(MachineView) bool) {
	for _, m := range slices.Backward(tail(all, keyframe.StreakKept)) {
		if s.keep(m, 0); endedWell(MachineView{m, s.n}) {
			return
		}
	}
}

// commandsAndNotes keeps the commands whose effect lasts, the newest of the others, and all notes.
func (s *keyframeSelector) commandsAndNotes() {
	all := s.Commands()
	for i, at := range all {
		c := s.t.CommandAt(int(at))
		_, writes := c.Typed.(grammar.Write)
		_, reads := c.Typed.(grammar.Read)
		if routine := writes || reads || c.Class == grammar.WaitClass; !routine || len(all)-i <= eventsKept {
			s.event(at)
		}
	}
	for _, at := range items(&s.t.notes) {
		s.event(at)
	}
}

// log keeps the part of all logs in which a node has not applied everything, or differs from another one.
func (s *keyframeSelector) log(l lifeView) {
	end := l.end().Index
	from := min(max(l.applied(), l.snapshot().Index), end)
	if to := max(end, l.first()); s.withBacklog {
		s.index(from-min(from, marginKept), to+marginKept)
	} else {
		s.index(from-min(from, marginKept), from+marginKept)
		s.index(to-min(to, marginKept), to+marginKept)
	}
	if last := l.last(); last != nil && last.key.Index < from { // its snapshot ends after its log
		s.index(last.key.Index-min(last.key.Index, marginKept), last.key.Index)
	}
	if first := l.first(); first > 0 {
		s.keep(l.entryAt(first), 0)
	}
	undecided := s.LogBetween(l.node.name, max(from, l.commit())+1, end)
	if !s.withBacklog {
		undecided = tail(undecided, awaitedKept)
	}
	for _, m := range undecided {
		s.keep(m, toCauses)
	}
	for other := range s.eachLife {
		if d, same := s.t.sameEntries(l, other); !same {
			s.index(d.index-min(d.index, marginKept), d.index+marginKept)
		}
	}
}

// replication keeps what a node knows of its peers, and how it has caught up itself.
func (s *keyframeSelector) replication(l lifeView) {
	for _, to := range items(&l.replications) {
		if a, ok := lastItem(&to.answers); ok {
			s.event(a.value.event)
			s.event(a.value.matched)
		}
		requests := items(&to.requests)
		for _, m := range tail(requests, 2*closedBack) {
			s.keep(m, 0)
		}
		s.streak(requests, func(m MachineView) bool { return m.model() == catalog.AppendRPC && m.StateName() == catalog.Done })
	}
	c := stepAt(&l.catchUps, l.n)
	s.keep(c.First, 0)
	s.keep(c.Last, 0)
}

// stepDown keeps what a node did at the end of its newest leadership, which tells why it ended.
func (s *keyframeSelector) stepDown(l lifeView) {
	m := l.machine()
	if !m.Known() {
		return
	}
	won, _, led := m.Entered(catalog.NodeLeader)
	events := m.events()
	next := slices.IndexFunc(events, func(at uint32) bool { return int(at) > won && m.row(at).typ == sm.Moved })
	if !led || next < 0 {
		return
	}
	ended := int(events[next])
	when := s.t.Event(ended).At
	for at := max(0, ended-keyframe.StepDownEvents); at < min(ended+keyframe.StepDownEvents, int(s.n)); at++ {
		if e := s.t.Event(at); e.Node == l.node.name && e.At >= when-keyframe.StepSlack && e.At <= when+keyframe.StepSlack {
			s.event(uint32(at))
			if m := s.t.machine(e.Machine); m != nil && (m.model() == catalog.Vote || m.model() == catalog.AppendFollower) {
				s.keep(m, toCauses)
			}
		}
	}
}

// pauses keeps the pauses of a real server that an open operation may have waited for.
func (s *keyframeSelector) pauses(l lifeView) {
	if !s.t.Records().ProcessPauses {
		return
	}
	for _, change := range tail(items(&l.pauses), 2*keyframe.RareKept) {
		s.event(change.event)
	}
}

// samples returns the moments that later questions compare with: v itself, those at which the next checks of liveness begin, and
// those around each node's last change of role and its last progress.
func (v View) samples() []View {
	all := []View{v}
	for l := range v.eachLife {
		changes := []int{lastStep(&l.log.lasts, v.n), lastStep(&l.commits, v.n), lastStep(&l.applies, v.n)}
		if m := l.machine(); m.Known() {
			changes = append(changes, int(m.lastMove()))
		}
		for _, at := range changes {
			all = append(all, v.t.At(at), v.t.At(at+1))
		}
	}
	least := sm.Time(v.leastLivenessDeadline())
	back, every := max(least+least/4, 4*v.Overdue()), checkEvery(least)
	first := v.t.live.next - least
	for at := first + (v.Now()-first)/every*every; at > max(0, v.Now()-back) && len(all) < 8*(NodesMax+checksPerDeadline); at -= every {
		all = append(all, v.t.AtTime(at))
	}
	return slices.Concat(all, v.aroundInstalls(), v.durableMoments())
}

// aroundInstalls returns the moments at which the newest installs began and ended, if rates can make a loop of them last long.
func (v View) aroundInstalls() (all []View) {
	if !v.t.HasRates() {
		return nil
	}
	for request := range v.Recent(catalog.InstallRPC, v.NewestLeader(), keyframe.RareKept) {
		if install := request.effect(catalog.Install, ""); install.Known() {
			events := request.events()
			all = append(all, v.t.At(request.BornEvent()), v.t.AtTime(install.Born()-1), v.t.At(int(events[len(events)-1])+1))
		}
	}
	return all
}

// state keeps what Node and RaftEnd need to be exact at a moment.
func (s *keyframeSelector) state(then View) {
	for l := range then.eachLife {
		steps := []int{
			lastStep(&l.log.lasts, l.n), lastStep(&l.applies, l.n), lastStep(&l.leaders, l.n),
			lastStep(&l.terms, l.n), lastStep(&l.app.changes, l.n), lastStep(&l.unread, l.n),
		}
		for _, list := range l.indexSteps() {
			steps = append(steps, lastStep(list, l.n))
		}
		for _, list := range l.positionSteps() {
			steps = append(steps, lastStep(list, l.n))
		}
		for _, list := range l.memberSteps() {
			steps = append(steps, lastStep(list, l.n))
		}
		for _, at := range steps {
			if at >= 0 {
				s.event(uint32(at))
			}
		}
		s.keep(stepAt(&l.machines, l.n), 0)
		s.keep(l.last(), 0)
		s.keep(l.entryAt(then.LogSpan(l.node.name).Stored), 0)
		s.keep(then.Newest(catalog.Append, l.node.name).Machine, 0)
		if write := then.Newest(catalog.Exec, l.node.name); write.Known() {
			s.keep(write.Machine, 0)
			s.keep(s.Of(write.Machine).effect(catalog.Apply, "").Machine, 0)
		}
	}
}

// remembered keeps what the timeline holds on to for the whole run.
func (s *keyframeSelector) remembered() {
	t := s.t
	for _, m := range slices.Concat(items(&t.backups), items(&t.recoveries), s.ByKind(catalog.JoinedServer)) {
		s.keep(m, 0)
	}
	for _, c := range s.Corruptions() {
		s.event(uint32(c.Event))
	}
	for _, r := range items(&t.caches.reelections) {
		s.keep(r.machine, 0)
	}
	s.keep(s.SlowestWrite().Machine, 0)
	s.keep(s.LastExec().Machine, toEffects|toCopies)
	for _, index := range items(&t.twins) {
		s.index(index, index)
	}
	broken := t.brokenBefore(s.n)
	for i, b := range broken {
		if i >= keyframe.RareKept && len(broken)-i > keyframe.RareKept { // the first ones name the bug
			continue
		}
		s.event(b.event)
		for _, id := range b.value.Machines {
			s.keep(t.machine(id), toCauses|toCopies)
		}
	}
}

// eventsOf keeps a machine's newest events, and the last one of each sort. It leaves out links to machines that are not kept.
func (s *keyframeSelector) eventsOf(m MachineView) {
	type sort struct {
		typ   sm.EventType
		key   uint32
		state sm.State
	}
	seen, left := map[sort]bool{}, eventsKept
	if m.model() == catalog.Join || m.model() == catalog.JoinedServer { // their attributes are lists
		left += joinFilesMax
	}
	if m.model() == catalog.Replication { // its states say why an open write has waited for that follower
		before, _ := slices.BinarySearch(m.events(), s.waitsSince)
		left += min(len(m.events())-before, keyframe.StreakKept)
	}
	for _, at := range slices.Backward(m.events()) {
		w := m.row(at)
		if w.typ == sm.Linked {
			if _, kept := s.machines[s.t.machine(sm.ID(w.aux))]; !kept || w.machine != m.id {
				continue
			}
		}
		what := sort{w.typ, w.key, w.state}
		if left--; left >= 0 || !seen[what] {
			s.events[at], seen[what] = true, true
		}
	}
}

// inheritance keeps what a real server's truncation needs to name the entries of earlier lives: see entry_removal.go.
func (s *keyframeSelector) inheritance(l lifeView) {
	if !s.t.Records().LogsAsFound {
		return
	}

	for _, m := range s.ByKindOn(catalog.Truncate, l.node.name) {
		if s.Of(m).unlinked().Last > 0 {
			s.keep(m, toCauses)
			s.proof(lifeView{m.life, s.n})
		}
	}

	holder := l.lastWithLog()
	s.proof(holder)
	s.uncommitted(holder.inherited(holder.untracked()), holder.commit())
	if holder != l { // keyframeSelector.log only knows the newest life
		s.keep(holder.last(), 0)
		s.uncommitted(holder.entriesLeft(holder.lastInLog().Index), holder.commit())
	}
}

// lastWithLog returns the newest life up to this one that has shown a log. A start that fails shows none.
func (l lifeView) lastWithLog() lifeView {
	holder := l
	for _, earlier := range slices.Backward(l.livesBefore()) {
		if holder.last() != nil {
			break
		}
		holder.nodeLife = earlier.value
	}
	return holder
}

// uncommitted keeps the end of a log that a truncation can still remove, with its writes. The last entry comes first.
func (s *keyframeSelector) uncommitted(entries iter.Seq[*Machine], commit uint64) {
	left := awaitedKept
	for m := range entries {
		if left == 0 || m.key.Index <= commit || s.Of(m).history().committed {
			return
		}
		s.keep(m, toCauses)
		s.index(m.key.Index, m.key.Index) // only its rival shows that it is lost
		left--
	}
}

// proof keeps what proves which logs a life has inherited.
func (s *keyframeSelector) proof(l lifeView) {
	s.beginning(l)
	for part := range l.inheritedLogs {
		s.keep(part.witness, toCauses)
		s.beginning(part.from)
	}
}

// beginning keeps the entry that a life has found, and each change of its untracked entries.
func (s *keyframeSelector) beginning(l lifeView) {
	s.keep(l.lastEntryAtStart(), 0)
	for _, change := range items(&l.untrackeds) {
		s.event(change.event)
	}
}

// truncation keeps what the newest injected truncation has lost. Its result stays on the screen for any length of time.
func (s *keyframeSelector) truncation() {
	for _, at := range slices.Backward(s.Commands()) {
		plan, ok := s.t.CommandAt(int(at)).Plan()
		if !ok || plan.Loser == "" {
			continue
		}

		goal := plan.Lost
		s.keep(s.Entry("", goal.Term, goal.Index).Machine, toCauses|toCopies)
		s.lostFrom(goal.Term, goal.Index, 1)
		s.lostFrom(goal.Term, goal.Index, -1)
		return
	}
}

// lostFrom keeps the lost entries of a term from an index on, or up to it, with their writes and removals.
func (s *keyframeSelector) lostFrom(term, index uint64, dir int) {
	for i := range keyframe.LostKept {
		entry := s.Entry("", term, index+uint64(dir*i))
		if !entry.Known() || !(Outcome{Fate: s.Fate(entry.Machine)}).IsGone() {
			return
		}

		for c := range s.eachCopy(entry.Machine) {
			s.keep(c.Machine, toCauses)
			if c.role() != roleTruncated { // only its rival, or a snapshot, shows that it is gone
				s.keep(c.Machine, toCopies)
				s.keep(s.t.machine(s.departure(c).Machine), toCauses)
			}
		}
	}
}
