package narrate

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ForecastItem is something that will happen without anyone doing anything.
type ForecastItem struct {
	At      sm.Time         // when; 0 if that is not known, for example because a user holds it
	Machine *replay.Machine // what will change; may be nil
	Text    string          // the direct result: "Entries 4–6 are on n2's disk."
}

// Forecast returns what comes next, at most n: the soonest first, and at the end what is held.
// Heartbeats and raft's timers are left out, unless nothing else is pending. For real servers, it predicts
// nothing, and says what their recordings have next.
func Forecast(v replay.View, n int) []ForecastItem {
	if n <= 0 {
		return nil
	}
	if v.Records().ExternalNodes {
		return recordedNext(v, n)
	}
	c := forecastBuilder{v: v, most: n, flushes: facts.Flushes(v)}
	pending := withOrphans(v, v.Pending())
	if isAboutToSend(v) {
		c.sends(pending)
	}
	for _, p := range pending {
		if len(c.out) == c.most && p.Due != c.out[c.most-1].At {
			break // under load, thousands of operations are pending
		}
		if r := c.result(p); r.what != "" {
			if p.Known() {
				c.flushesBy(p.Due)
			}
			c.add(p.Due, p.Machine, r)
		}
	}
	held := v.Held() // also messages whose sender has given up
	if len(c.out) == 0 {
		c.waits(pending, len(held) > 0)
	}
	if len(held) > 0 {
		c.held(held)
	}
	return c.out
}

// withOrphans adds the requests that are still in flight although their senders have gone down.
func withOrphans(v replay.View, pending []replay.Pending) []replay.Pending {
	for _, sender := range v.Nodes() {
		if v.Node(sender).Up {
			continue
		}
		for m := range v.Recent(catalog.AppendRPC, sender, replay.NodesMax) {
			leg := facts.TripOf(v, m).Request
			if !m.Abandoned() || leg.Fate != facts.LegInFlight {
				continue
			}

			at := slices.IndexFunc(pending, func(p replay.Pending) bool { return !p.Known() || p.Due > leg.Due })
			if at < 0 {
				at = len(pending)
			}
			pending = slices.Insert(pending, at, replay.Pending{Machine: m.Machine, Node: sender, Due: leg.Due})
		}
	}
	return pending
}

// FirstDue returns the result of the soonest pending operation that matters.
func FirstDue(v replay.View, matters func(replay.View, replay.MachineView) bool) (_ ForecastItem, ok bool) {
	c := forecastBuilder{v: v, most: 1}
	for _, p := range v.Pending() {
		if !matters(v, v.Of(p.Machine)) {
			continue
		}
		if r := c.result(p); r.what != "" {
			c.add(p.Due, p.Machine, r)
			return c.out[0], true
		}
	}
	return ForecastItem{}, false
}

// forecastBuilder collects what comes next.
type forecastBuilder struct {
	v    replay.View
	out  []ForecastItem
	most int
	last forecastResult // the newest of out

	flushes []facts.PendingFlush // that are not in out
}

// forecastResult says what happens, and where. Equal results on several nodes make one sentence.
type forecastResult struct {
	what  string
	nodes []string // may be empty
	place string   // "disk" or "cache", if it happens there
}

func (r forecastResult) text() string {
	switch {
	case r.place != "":
		return r.what + " " + possessive(r.nodes) + " " + human.Pick(len(r.nodes), r.place, r.place+"s")
	case len(r.nodes) > 0:
		return r.what + " " + List(r.nodes)
	}
	return r.what
}

func (c *forecastBuilder) add(at sm.Time, m *replay.Machine, r forecastResult) {
	newest := len(c.out) - 1
	same := r.what == c.last.what && r.place == c.last.place && c.out[newest].At == at
	switch {
	case same:
		for _, node := range r.nodes {
			c.last.nodes = addName(c.last.nodes, node)
		}
	case len(c.out) == c.most:
		c.last.what = "" // the next ones do not belong to the newest line
		return
	default:
		c.last = r
		c.out = append(c.out, ForecastItem{At: at, Machine: m})
		newest++
	}
	c.out[newest].Text = Sentence(c.v, c.last.text())
}

// say adds a line without a known time.
func (c *forecastBuilder) say(m *replay.Machine, text ...string) {
	c.add(0, m, forecastResult{what: strings.Join(text, "")})
}

// held says what a user, a rule or a freeze holds.
func (c *forecastBuilder) held(all []replay.Held) {
	for _, name := range c.v.Nodes() {
		if c.v.Node(name).Frozen {
			c.say(nil, name, " is frozen")
		}
	}
	for _, h := range all {
		m := c.v.Of(h.Machine)
		if c.v.FreezeExplains(m) {
			continue
		}
		who := "you are"
		if h.By != "" && h.By != "hand" {
			who = faultRuleWords(c.v, h.By) + " is"
		}
		c.say(h.Machine, who, " holding ", OperationWords(c.v, m, m.StateName() == catalog.Answered))
	}
}

// instantsAhead limits the search for instants with a sentence.
const instantsAhead = 32

// recordedNext returns the sentences of the next n steps.
func recordedNext(v replay.View, n int) (all []ForecastItem) {
	t, from := v.Timeline(), v.Events()
	if from > 0 {
		from = EndOfStep(t, from-1)
	}
	for range instantsAhead {
		if from == t.Events() || len(all) == n {
			break
		}
		to := EndOfStep(t, from)
		if text := TellInstant(t, from, to); text != "" {
			all = append(all, ForecastItem{At: t.At(to).Now(), Text: Sentence(v, text)})
		}
		from = to
	}
	return all
}

// result returns the direct result of a pending operation. It is empty for what is not worth a
// line: heartbeats, timers, messages that will not arrive, and work without a due time.
func (c *forecastBuilder) result(p replay.Pending) forecastResult {
	m := c.v.Of(p.Machine)
	kind := m.Kind().Model()
	switch fault := m.Fault(); {
	case p.Held, p.Known() && p.Due < c.v.Now(), kind == catalog.Heartbeat, kind == catalog.Replication:
		return forecastResult{}
	case catalog.IsMessage(kind):
		return c.arrival(m, p.Known())
	case !p.Known(): // it may wait forever, like a snapshot for its bytes
		return forecastResult{}
	case fault.Verb == catalog.FaultFails:
		return forecastResult{what: OperationWords(c.v, m, false) + " fails"}
	case fault.Verb == catalog.FaultCrashes:
		return forecastResult{what: m.Node() + " crashes"}
	}
	return c.done(m)
}

// done returns the result of an operation of a disk or a state machine.
func (c *forecastBuilder) done(m replay.MachineView) forecastResult {
	node := []string{m.Node()}
	to := writeMedium(c.v, m)
	//raftscope:covers diskKind
	switch kind := m.Kind().Model(); kind {
	case catalog.Append:
		return forecastResult{spanOnAre(c.v, m) + to.in, node, to.noun}
	case catalog.Truncate, catalog.Compact:
		return forecastResult{spanOnAre(c.v, m) + " removed from", node, to.noun}
	case catalog.Meta:
		return stored(m, to)
	case catalog.Snapshot:
		return forecastResult{what: m.Node() + "'s " + snapshotName(m) + " is on its disk"}
	case catalog.Restore:
		return forecastResult{what: m.Node() + " finishes " + workOf(m).Doing + " its " + snapshotName(m)}
	case catalog.Entry:
		return forecastResult{listOn(c.v, m.Node(), []uint64{facts.IndexOf(m.Machine)}) + " is applied on", node, ""}
	}
	return forecastResult{what: nameWithLabel(m) + " continues"}
}

// stored returns the result of a write of the term or the vote.
func stored(m replay.MachineView, to storageMedium) forecastResult {
	switch label := metaLabel(m); label.Form {
	case catalog.LabelVoteFor:
		return forecastResult{what: m.Node() + "'s vote for " + clipLabel(label.Text) + " is" + to.inIts()}
	case catalog.LabelVoteTerm:
		return forecastResult{what: "the term of " + m.Node() + "'s vote is" + to.inIts()}
	}
	return forecastResult{clipLabel(m.Label()) + " is" + to.in, []string{m.Node()}, to.noun}
}

// arrival returns the result of a message or its answer. isDue means that its time of arrival is
// known. In a simulated network, others do not arrive.
func (c *forecastBuilder) arrival(m replay.MachineView, isDue bool) forecastResult {
	_, to := endsOf(m)
	if m.StateName() == catalog.Delivered || !isDue && c.v.Records().SimulatedNetwork || c.getsNoAnswer(m) || followsUnanswered(c.v, m) {
		return forecastResult{}
	}
	if m.StateName() == catalog.Answered {
		return c.answer(m)
	}
	if d, astray := m.Detour(); astray {
		to = d.Reaches
	}
	if facts.IsKind(m, catalog.AppendRPC) {
		first, last, ok := requestEntries(m)
		if ok {
			return forecastResult{spanOn(c.v, m) + human.Pick(int(last-first+1), " reaches", " reach"), []string{to}, ""}
		}
		if commit := m.Number(catalog.AttrCommit); commit > c.v.Node(to).Commit {
			return forecastResult{what: to + " hears that entries up to " + fmt.Sprint(commit) + " are committed"}
		}
	}
	return forecastResult{messageWords(m) + " reaches", []string{to}, ""}
}

// isOnOldPipeline reports whether a request is on a connection to an earlier life of its receiver.
func (c *forecastBuilder) isOnOldPipeline(m replay.MachineView, to string) bool {
	life := c.v.Newest(catalog.Node, to)
	if m.Number(catalog.AttrPipelined) == 0 || !life.Known() {
		return false
	}
	_, peer := endsOf(m)
	r := facts.NewestTo(c.v, catalog.Replication, m.Node(), peer, replay.NodesMax)
	return facts.IsIn(r, catalog.Pipelining) && r.Since() < life.Born()
}

// getsNoAnswer reports whether a message or its answer is lost, or the receiver is down.
func (c *forecastBuilder) getsNoAnswer(m replay.MachineView) bool {
	from, to := endsOf(m)
	if d, astray := m.Detour(); astray && d.Reaches == "" {
		return true
	} else if astray {
		to = d.Reaches
	}
	receiver := c.v.Node(to)
	if m.StateName() == catalog.Answered && m.Outlives() {
		return true
	} else if m.StateName() == catalog.Answered {
		from, to = to, from
	} else if !receiver.Up && (receiver.Life > 0 || c.v.Records().SimulatedNetwork) || c.isOnOldPipeline(m, to) {
		return true
	}
	_, lost := c.v.Lost(m.Machine)
	return lost || c.v.IsCut(from, to)
}

// answer returns the result of an answer that arrives.
func (c *forecastBuilder) answer(m replay.MachineView) forecastResult {
	from, to := endsOf(m)
	state := ""
	handled := facts.EffectAs(c.v, m, catalog.ArrivesAs)
	if handled.Known() {
		state = handled.StateName()
	}
	first, last, ok := requestEntries(m)
	learns := from + " learns that " + to
	switch kind := m.Kind().Model(); {
	case kind == catalog.AppendRPC && ok && state == catalog.Done:
		if lost, ok := facts.ForgottenSince(c.v, to, facts.LastMove(handled), catalog.Range{First: first, Last: last}); ok {
			return forecastResult{what: to + "'s response reaches " + from + ", but " + to + " has since forgotten " + lost.Entries()}
		}
		return forecastResult{what: learns + " has " + spanOn(c.v, m)}
	case kind == catalog.AppendRPC && ok && state == catalog.Rejected:
		return forecastResult{what: learns + " rejected " + spanOn(c.v, m)}
	case kind == catalog.InstallRPC && state == catalog.Done:
		return forecastResult{what: learns + " has installed its snapshot"}
	case kind == catalog.VoteRPC && state == catalog.Done:
		return forecastResult{to + "'s vote reaches", []string{from}, ""}
	case kind == catalog.VoteRPC && state == catalog.Rejected:
		return forecastResult{what: learns + " does not vote for it"}
	}
	return forecastResult{to + "'s response reaches", []string{from}, ""}
}
