package health

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/sm"
)

// newsLasts is how long something that is over can be the first finding.
const newsLasts = sm.Time(3 * time.Second)

// finding is a sentence with its place in the order of a Survey.
type finding struct {
	ranksAs Kind
	text    string  // may be empty
	ended   sm.Time // or the present
}

// ranked returns all that there is to say, the worst first.
func (f *reading) ranked() (all []finding) {
	now := f.View.Now()
	add := func(ranksAs Kind, text string) { all = append(all, finding{ranksAs, text, now}) }
	addNews := func(x Incident) {
		text, ended := f.news(x)
		all = append(all, finding{x.Kind, text, ended})
	}
	state := StateAt(f.View)
	isStuck := len(state.Stuck) > 0

	// Without a lasting leader, everything is stuck.
	if flapping := f.incidents.Last(Flapping); flapping.Open {
		add(Stuck, f.word(flapping))
	} else if addNews(flapping); !isStuck || state.Stuck[0].Kind != stuck.Elections {
		add(Stuck, f.noLeader())
	}
	// While writes still finish, what is stuck is their backlog or does not hold them up. A small screen has room for one finding.
	slow := f.slowWrites()
	failing := slices.ContainsFunc(f.window.recent(), func(s *slot) bool { return s.failed > 0 })
	stalled := !isStuck && f.incidents.Last(Stall).Open
	if failing || stalled {
		add(SlowWrites, slow)
	} else {
		add(Stuck, slow)
	}
	for _, x := range slices.CompactFunc(state.Wrong(f.View), func(a, b Finding) bool { return a.Kind == b.Kind }) {
		if x.Kind != Overdue || !stalled { // the stall also says why
			add(x.Kind, x.Text)
		}
	}
	text, ended := f.outage()
	all = append(all, finding{Stall, text, ended})
	addNews(f.incidents.Last(Retries))
	if x := f.incidents.Last(Failover); !x.Open && len(f.incidents.Of(Stall)) > 0 { // otherwise, outage has it
		addNews(x)
	}
	for _, text := range narrate.Shipments(f.View, "") {
		add(Lag, text)
	}
	if !isStuck {
		add(Lag, f.lag())
	}
	slices.SortStableFunc(all, func(a, b finding) int { return rankOf(a.ranksAs) - rankOf(b.ranksAs) })
	if slow == "" { // a single write matters least
		text, ended := f.slowestWrite()
		all = append(all, finding{text: text, ended: ended})
	}
	return all
}

// findings begins with the present, so old news comes last.
func (f *reading) findings() (all []string) {
	say := func(text string) {
		if text != "" {
			all = append(all, human.Clean(human.Sentence(text)))
		}
	}
	var old []string
	for _, x := range f.ranked() {
		if f.View.Now()-x.ended > newsLasts {
			old = append(old, x.text)
		} else {
			say(x.text)
		}
	}
	f.Calm = len(all) == 0
	uneventful := f.Calm && cmp.Or(old...) == ""
	if uneventful && f.Writes > 0 && !slices.ContainsFunc(f.Nodes, func(n NodeTraffic) bool { return n.Unseen }) {
		say("The cluster keeps up, and no write has failed in the last " + lasting(f.Counted))
	}
	rateLeads := len(all) == 0
	if rateLeads {
		say(f.rate())
	}
	for _, text := range old {
		say(text)
	}
	if !rateLeads && f.Writes > 0 {
		say(f.rate())
	}
	return all
}

func (f *reading) rate() string {
	switch {
	case f.Writes > 0:
		return fmt.Sprintf(human.Pick(f.Writes, "%s a second takes %s", "%s a second take %s each"), human.Count(f.Writes, "write"), human.Duration(f.P50))
	case f.InFlight > 0:
		return human.Count(f.InFlight, "write") + human.Pick(f.InFlight, " is", " are") + " in flight"
	case f.Reads > 0:
		return "The cluster serves " + human.Count(f.Reads, "read") + " a second, and no writes"
	}
	return "Waiting for the next write"
}

// slowWrites names the cause if most writes are slower than before, or if it is evident. It looks at one write of each recent slot.
func (f *reading) slowWrites() string {
	var writes []latency.Traced
	for _, s := range slices.Backward(f.window.recent()) {
		if s.first.exec != nil {
			writes = append(writes, latency.Traced{Exec: s.first.exec, Path: f.window.explain(f.View, s.first.exec).Path})
		}
	}
	switch blame := f.window.blame(f.View, writes); {
	case !blame.Known() || f.P50 == 0:
	case f.P50/2 >= f.Usual:
		return fmt.Sprintf("Writes have slowed from %s to %s, %s", human.Duration(f.Usual), human.Duration(f.P50), blame.Because())
	case blame.Evident && f.P99/slowAt < f.P50: // else these may be exceptions
		return fmt.Sprintf("Writes take %s, %s", human.Duration(f.P50), blame.Because())
	}
	return ""
}

func (f *reading) slowestWrite() (text string, ended sm.Time) {
	if len(f.Slowest) == 0 {
		return "", 0
	}
	w := f.Slowest[0]
	if w.Open() || !f.IsSlow(w.Took) || w.Why.Unnamed() {
		return "", 0
	}
	return fmt.Sprintf("The slowest write took %s, mostly because of %s", human.Duration(w.Took), latency.CausesOf(f.View, latency.Traced{Exec: w.Machine, Path: w.Path}).Name()), w.Born() + w.Took
}

// word returns the sentences about an incident, or "" for the zero value. The charts show when it was.
func (f *reading) word(x Incident) string {
	t := TextOf(f.View, x)
	t.When = ""
	return narrate.Sentence(f.View, t.String())
}

// news is word with the time at which the incident has ended, or else the present.
func (f *reading) news(x Incident) (text string, ended sm.Time) {
	if x.Open {
		return f.word(x), f.View.Now()
	}
	return f.word(x), x.To
}

func (f *reading) noLeader() string {
	presumed, _ := f.View.PresumedLeader()
	if f.View.NewestLeader() != "" || presumed != "" || !slices.ContainsFunc(f.Nodes, func(n NodeTraffic) bool { return !n.Unseen }) {
		return ""
	}
	if x := f.incidents.Last(Failover); x.Open {
		return f.word(x)
	}
	return "There is no leader"
}

// errorMax is how many characters of an error a finding has.
const errorMax = 80

// outage describes the newest stall, or else the newest change of the leader, and counts the failures.
func (f *reading) outage() (text string, ended sm.Time) {
	text, ended = f.news(f.incidents.Last(Stall))
	if x := f.incidents.Last(Failover); text == "" && !x.Open {
		text, ended = f.news(x)
	}
	failures := human.Count(f.Failed, "write") + " failed in the last " + lasting(f.Counted)
	for _, s := range slices.Backward(f.window.slots) {
		switch {
		case s.failure == "":
		case text == "":
			return failures + ". The last error: " + human.Clip(s.failure, errorMax), s.start
		default:
			return text + " " + failures, max(ended, s.start)
		}
	}
	return text, ended
}

// lag describes the follower that is furthest behind.
func (f *reading) lag() string {
	var worst Incident
	for _, x := range f.incidents.Of(Lag) {
		if x.Open && x.Count > worst.Count {
			worst = x
		}
	}
	return f.word(worst)
}
