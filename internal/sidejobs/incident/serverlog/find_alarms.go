package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// deathWindow is the longest time between lines about one death, as from the runtime, the kernel and systemd.
const deathWindow = 10 * time.Second

// deathLines is the lines about one end of a process.
type deathLines struct {
	lines eventList
	led   bool // the server was the leader
}

// cause returns the line that says best why the process ended.
func (d deathLines) cause() *Event {
	rank := func(e *Event) int {
		switch {
		case e.Crash.Function != "":
			return 0
		case e.Reason != Exited:
			return 1
		case e.Kind == Died:
			return 2
		}
		return 3
	}
	return slices.MinFunc(d.lines, func(a, b *Event) int { return cmp.Compare(rank(a), rank(b)) })
}

// continues reports whether the server's next line is about the same death. A supervisor can report one much later.
func (d deathLines) continues(e *Event) bool {
	repeats := slices.ContainsFunc(d.lines, func(old *Event) bool { return withoutDigits(old.Line.Text) == withoutDigits(e.Line.Text) })
	if last := d.lines.last(); last.Reason != Exited && e.Reason != Exited && (last.Kind == StartFailed) != (e.Kind == StartFailed) {
		return false
	}
	return !repeats && (e.Reason == Exited || e.At.Sub(d.lines.end()) < deathWindow) && len(d.lines) < maxCited
}

func (c *clusterLines) deathsOf(v *Server) (all []deathLines) {
	var before *Event
	for _, e := range c.by[v.Name] {
		if isLifecycle(e.Kind) && e.Kind != Launched { // a failed start logs a shutdown between its errors
			continue
		}

		switch n := len(all); {
		case !endsProcess(e.Kind), e.marks&afterStop != 0:
		case n > 0 && endsProcess(before.Kind) && all[n-1].continues(e):
			all[n-1].lines = append(all[n-1].lines, e)
		default:
			all = append(all, deathLines{eventList{e}, before != nil && before.Role == Leader})
		}
		before = e
	}
	return all
}

// deaths reports each cause for which a server's process ended, or did not start.
func (c *clusterLines) deaths(v *Server) {
	var causes eventList
	deathOf := map[*Event]deathLines{}
	for _, d := range c.deathsOf(v) {
		for _, e := range d.lines {
			if c.recall(e, causesDeath, e == d.cause()) {
				causes, deathOf[e] = append(causes, e), d
			}
		}
	}
	groups := causes.groups(func(e *Event) string { return string(e.Kind) + withoutDigits(rootErrorOf(e)) })
	if len(groups) > maxLosses {
		groups = append(groups[:maxLosses-1], groups[len(groups)-1])
	}
	for _, same := range groups {
		e := same[0]
		topic, verb := TopicDeath, "died"
		switch {
		case e.Kind == Panicked:
			topic, verb = TopicPanic, "panicked"
		case e.Kind == StartFailed && mentionsRaft(e.Line.Text):
			topic, verb = TopicFailedStart, "failed to start raft"
		case e.Kind == StartFailed:
			topic, verb = TopicFailedStart, "failed to start"
		}
		var counted eventList
		if same.lines() > 1 && !isBackOff(e) {
			verb, counted = verb+" "+human.Times(same.lines()), same
		}
		if e.Kind == Panicked && e.Crash.Function != "" {
			verb += " in " + e.Crash.Function
		}
		c.report(Problem, topic, v.Name+" "+verb+withCause(e), sentences(meaningOfDeath(e), c.circumstances(deathOf[e]), c.aftermath(same.last())),
			slices.Concat(eventList{e, same.last()}, deathOf[e].lines)...).cover(counted)
	}
}

// isBackOff reports whether Kubernetes waits to restart a container. It says that many times for one death.
func isBackOff(e *Event) bool { return hasAny(e.Err, []string{"CrashLoop", "Back-off"}) }

// withCause is withError without the words that the start of the sentence has.
func withCause(e *Event) string {
	cause := Event{Err: e.Err}
	if all := failedStart.FindAllStringIndex(e.Err, -1); e.Kind == StartFailed && all != nil {
		cause.Err = strings.TrimSpace(e.Err[all[len(all)-1][1]:])
	}
	return withError(&cause)
}

func meaningOfDeath(e *Event) string {
	switch why := strings.ToLower(e.Err); {
	case strings.Contains(why, "log not found"):
		return "Its log lacks an entry that it needs. The data directory may be damaged or incomplete."
	case strings.Contains(why, "any existing snapshots"):
		return "It has snapshots, but can restore none of them. Raft logs the reason for each."
	case isBackOff(e):
		return "It ends again and again, so Kubernetes delays its restarts. kubectl logs --previous may say why."
	case strings.HasPrefix(why, "failed to save current term"):
		return "Raft ends the process if it cannot store its term."
	case strings.Contains(why, "invalid database"):
		return "A Bolt file, such as raft.db, may be damaged."
	case e.Reason == Exited && (why == "killed" || hasAny(why, []string{"137", "/kill", "sigkill"})):
		return "That is SIGKILL, which the kernel also sends if memory runs out."
	case e.Reason == Exited:
		return "The process itself may have logged why."
	}
	return ""
}

// circumstances says where a process was when it died, and what raftscope had to assume.
func (c *clusterLines) circumstances(d deathLines) string {
	e := d.cause()
	var all []string
	if e.Kind != Panicked && e.Crash.Function != "" {
		all = append(all, fmt.Sprintf("It was in %s.", e.Crash.Function))
	}
	if e.Crash.Caller != "" {
		all = append(all, fmt.Sprintf("Raft's %s had called that code.", e.Crash.Caller))
	}
	if d.led && e.Kind != StartFailed {
		all = append(all, "Its last known role is leader.")
	}
	if program := e.Crash.Program; program != "" && !hasAny(strings.ToLower(program), raftPrograms) {
		all = append(all, fmt.Sprintf("The line is about %s, which is taken to be the server's program.", program))
	}
	if e.Crash.unnamed {
		all = append(all, "The line names no server, so it may be another one's.")
	}
	if c.Server(e.Server).untimed {
		all = append(all, "Its log has no times, so it does not tell when.")
	} else if e.Crash.untimed && c.by[e.Server][0].order < d.lines[0].order {
		all = append(all, "The line has no time of its own, so it can be much later than the line before it, whose time it gets.")
	}
	return sentences(all...)
}

// aftermath says whether a server runs again after a death.
func (c *clusterLines) aftermath(death *Event) string {
	if next := c.by[death.Server].after(death).firstWhere(func(e *Event) bool { return !e.hasTrait(early) }); next != nil {
		return fmt.Sprintf("It logs again at %s.", c.timeOrLine(next))
	}
	return "Its log does not show that raft runs again."
}

// appErrors quotes the application's own errors about raft.
func (c *clusterLines) appErrors(v *Server) {
	for _, same := range c.aside.ofKind(AppError).where(func(e *Event) bool { return e.Server == v.Name }).commonest(subjectOf) {
		e, severity, what := same[0], Problem, "an error"
		if e.Line.Level == "WARN" {
			severity, what = Notice, "a warning"
		}
		meaning, leaderless := meaningOfAppError(e)
		leader := c.events.after(same.last()).firstWhere(showsLeader)
		if leaderless && leader != nil && leader.At.After(same.end()) {
			meaning = sentences(meaning, c.leadsAt(leader))
			if same.duration() <= longFailure {
				severity = Notice
			}
		}
		writer := "The application on"
		if e.Crash != nil { // the kernel or a supervisor
			writer = "The host of"
		}
		c.report(severity, TopicAppErrors, fmt.Sprintf("%s %s logged %s %s: %s", writer, v.Name, what+likeThis(same), c.countText(same), quoteOf(e)),
			meaning, e, same.last()).cover(same)
	}
}

// meaningOfAppError explains an error that raft has returned (api.go), and reports whether every election causes it.
func meaningOfAppError(e *Event) (meaning string, leaderless bool) {
	switch text := strings.ToLower(e.Line.Text); {
	case hasAny(text, []string{"no cluster leader", "no leader", "no known leader", "leader not found", "leader not selected"}):
		return "It, or the server that it asked, knew no leader at that time.", true
	case strings.Contains(text, "leadership lost while"):
		return "A leader lost its leadership during a write. That write may still have been committed.", false
	case hasAny(text, []string{"not the leader", "not leader"}):
		return "A request reached a server that did not lead.", true
	case strings.Contains(text, "timed out enqueuing"):
		return "Raft did not take a request in time. The disk or the FSM may be slow.", false
	}
	return "", false
}

// neighbors quotes the failures of other programs on a server's host.
func (c *clusterLines) neighbors(v *Server) {
	failed := c.aside.ofKind(NeighborFailed).where(func(e *Event) bool { return e.Server == v.Name })
	if failed == nil {
		return
	}
	programOf := func(e *Event) string { return e.Crash.Program }
	programs := failed.names(programOf)
	c.report(Notice, TopicNeighbors, fmt.Sprintf("%s failed on the host of %s: %s.", human.Pick(len(programs), "Another program", "Other programs"), v.Name, list(programs)),
		"Raft's lines come from a program with a different name, so this may be unrelated.", failed.firstOfEach(programOf)...)
}
