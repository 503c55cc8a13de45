package report

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// RunSource says where a run comes from, and how to get it again.
type RunSource struct {
	File     string            // of the recording; empty if there is none
	Picture  Picture           // of the machine
	Versions map[string]string // of the programs and libraries in the run
	Copies   []string          // the raft.db files that the nodes started with: "n1 with alpha.db"
	Commands []string          // the lines of a scenario that gives the same run, as package grammar prints them; nil if there is none
	Notes    []Note
	Slides   []Slide

	Survey *Survey // a long run needs it
}

// Page returns the outcome of a run, and a page about one machine: what became of it and why, what kind of run it is from, where the time went,
// what happened, the user's notes, and how to get the same run.
func Page(v replay.View, m *replay.Machine, src RunSource) string {
	if src.Survey == nil {
		src.Survey = new(Survey)
		src.Survey.Add(context.Background(), window.OnlyPart(v)) // one part needs no loading
	}
	isTakenBack := wasTakenBack(v, m)
	var b strings.Builder
	run := &src.Survey.run
	said := &toldSentences{nodes: v.Roster()}
	writeOutcome(&b, said, &run.Outcome)

	h, why := narrate.DescribeSpelledOut(v, m, nil)
	title, rest := titleOf(v, m, h.Text, said)
	fmt.Fprintf(&b, "## %s\n", prose(strings.TrimSuffix(title, ".")))
	story := block(rest + " " + said.fresh(h.More) + " " + said.fresh(why))
	_, isBroken := narrate.BrokenBy(v, v.Of(m))
	if titleHasAnswer := isTakenBack && (isBroken || len(blame.OutagesBehindLoss(v, v.Of(m))) > 0); !titleHasAnswer {
		story += answer(v, m)
	}
	paragraph(&b, story)
	if _, first, last := subjects(v, m); !isLoaded(v, first, last) {
		paragraph(&b, "This lasted too long to load at once. So the page leaves out what happened meanwhile, and may not know what it waited for.")
	}
	brokenRules(&b, said, run, src.Versions[source.RaftModule])
	src.Survey.meanwhile(&b, v, m, isTakenBack)
	paragraph(&b, prose(Origin(v, src)+inferredLinks(v)))
	paragraph(&b, image(src.Picture))
	if !isTakenBack { // its latency has nothing to do with that
		times(&b, v, m)
	}
	writeStory(&b, v, m)
	for _, rule := range legendOf(v, m, run) {
		paragraph(&b, prose(human.Capital(rule)))
	}
	writeNotes(&b, src.Notes)
	writeSlides(&b, src.Slides)
	writeHowToRepeat(&b, m, src)
	return b.String()
}

// titleOf returns the title of a page, and what that lacks of the machine's headline. If the outcome has already told the headline's
// first sentence, the title only names the topic.
func titleOf(v replay.View, m *replay.Machine, headline string, said *toldSentences) (title, rest string) {
	if first, _ := said.cut(headline); !said.has(first) {
		return said.fresh(headline), ""
	}

	switch broken, isBroken := narrate.BrokenBy(v, v.Of(m)); {
	case isBroken:
		title = "The invariant " + broken.Rule + " is broken"
	case m.Kind().Model() == catalog.Node:
		title = "More about " + m.Node()
	default:
		title = "More about " + m.Name()
	}
	return title, said.fresh(headline)
}

// wasTakenBack reports whether a machine is a write that was acknowledged, and lost later.
func wasTakenBack(v replay.View, m *replay.Machine) bool {
	isAcknowledged := m.Kind().Model() == catalog.Exec && v.Outcome(m).Told == catalog.ToldOK
	return isAcknowledged && facts.MayUnsettle(v) && facts.IsTakenBack(v, v, m)
}

func paragraph(b *strings.Builder, text string) {
	if text = strings.TrimSpace(text); text != "" {
		fmt.Fprintf(b, "\n%s\n", text)
	}
}

// answer says what the client was told. It has the whole error, so that people find it.
func answer(v replay.View, m *replay.Machine) string {
	if c := facts.CallOf(v, m); len(c.Attempts) > 1 {
		return answers(c)
	}
	o := v.Outcome(m)
	switch {
	case !o.Answered || o.Told == "":
		return ""
	case m.Kind().Model() == catalog.DqliteNewExec && o.Entry == nil:
		return "" // it ends in the same state if it fails
	case o.Told == catalog.ToldOK && v.Of(m).Inferred(), facts.ApplyError(v, v.Of(m)) != "":
		return "" // the explanation says how that is known
	case o.Told == catalog.ToldOK:
		return " It was acknowledged."
	}
	_, took := v.Of(m).Motion()
	return " The client got the error " + code(o.Told) + " after " + human.Duration(took) + "."
}

// answers lists what the attempts of a call were told.
func answers(c facts.ClientCall) string {
	var all []string
	for _, m := range c.Attempts {
		if told := m.Text(catalog.AttrTold); told != "" {
			all = append(all, code(told))
		}
	}
	return " The client was told " + strings.Join(slices.Compact(all), ", then ") + "."
}

// Origin says in plain text what kind of run this is, and what raftscope is.
func Origin(v replay.View, src RunSource) string {
	t := v.Timeline()
	raft := strings.TrimSpace("hashicorp/raft " + human.Clip(src.Versions[source.RaftModule], textMax))
	switch {
	case t.Derived():
		return "This is derived from the logs of servers by raftscope, a debugger for raft."
	case t.Traced():
		return "This is a trace of dqlite, in raftscope, a debugger for raft."
	case !t.Records().Roles:
		return "This is a trace, in raftscope, a debugger for raft."
	case t.Joined():
		return "This is joined from the recordings of real servers by raftscope, a debugger for raft."
	case v.Events() == 0 || t.Event(0).Type != sm.Command:
		return "This is a recording of an application with " + raft + ", in raftscope, a debugger for raft."
	}
	text := "This is a simulation: raftscope, a debugger for raft, ran a cluster of real " + raft + "."
	if t.WallClock() {
		text = "raftscope, a debugger for raft, ran a cluster of real " + raft + " on the wall clock and on real disks. Only the network is simulated."
	}
	if len(src.Copies) > 0 {
		text += " The nodes started with copies of raft.db files: " + strings.Join(src.Copies, ", ") + "."
	}
	return text
}

// inferredLinks says how a page knows which message carried what, unless that is recorded.
func inferredLinks(v replay.View) string {
	if v.Timeline().Traced() && v.Count(catalog.AppendRPC, "") > 0 {
		return " The links between nodes are inferred."
	}
	return ""
}

// brokenMax is how many broken rules a page has.
const brokenMax = 3

// brokenRules writes which of raft's rules the run breaks. raft is the version that has made it.
func brokenRules(b *strings.Builder, said *toldSentences, run *health.Survey, raft string) {
	all := run.Violations
	if len(all) == 0 {
		return
	}
	whose := "raft's invariants"
	if all[0].App {
		whose = "the invariants for an application"
	}
	b.WriteString("\n**This run breaks " + whose + ":**\n\n")
	var list narrate.ViolationList
	list.Follows(b.String())
	for _, broken := range all[:min(len(all), brokenMax)] {
		broken = narrate.SpelledOut(broken)
		if outages := broken.Reason.Tampering.Outages; len(outages) > 0 && said.mentions(outages.String()) {
			broken = narrate.WithoutOutages(broken)
		}
		if row := said.fresh(brokenRow(list.Next(broken), said)); row != "" {
			b.WriteString("- " + block(row) + "\n")
		}
	}
	if n := len(all) - brokenMax; n > 0 {
		fmt.Fprintf(b, "- This list leaves out %s.\n", human.Count(n, "violation"))
	}
	if knownbugs.SuspectsCopy(raft, run.Bugs) {
		paragraph(b, knownbugs.Advice(raft))
	}
}

// brokenRow returns a violation with the name of its rule. It only refers to one that the page has told.
func brokenRow(broken rules.Violation, said *toldSentences) string {
	if first, causes := said.cut(broken.Sentence); said.mentions(first) {
		return broken.Rule + ", as described above. " + human.Sentence(causes)
	}
	return broken.Rule + ": " + human.Sentence(broken.Sentence)
}

// times writes where the time of a write went. It leaves out parts below a hundredth.
func times(b *strings.Builder, v replay.View, m *replay.Machine) {
	call := facts.CallOf(v, m)
	if call.Pending && facts.MayLackAnswers(v) {
		paragraph(b, "The recording has no response to it. That may be among the missing events, so it is not known how long it waited.")
		return
	}

	total := call.Took
	var rows []string
	path := latency.CallPath(v, m)
	for _, p := range latency.Totals(path) {
		if p.Took >= total/100 {
			rows = append(rows, "| "+cell(p.Name)+" | "+human.Duration(p.Took)+" |\n")
		}
	}
	sum := "total"
	if call.Pending {
		sum = "so far"
	}
	if len(rows) > 0 {
		fmt.Fprintf(b, "\n| where the time went | |\n|---|--:|\n%s| **%s** | **%s** |\n", strings.Join(rows, ""), sum, human.Duration(total))
	}
	waits(b, path)
	if len(rows) > 0 && v.Of(m).Open() {
		paragraph(b, "The write had no response yet at "+human.Instant(v.Now())+", where this page ends. It may have waited much longer.")
	}
}

// waits writes what blocked a write, unless the page has said that. It names each operation so that a reader can open it.
func waits(b *strings.Builder, path []latency.PathStretch) {
	var items string
	for _, w := range latency.WaitRows(path) {
		text, op := prose(w.Sentence()), w.Operation()
		switch told := strings.Contains(b.String(), prose(w.Reason())); {
		case told && op != nil:
			items += "- See " + code(op.Name()) + " for the wait of " + human.Duration(w.Took) + ".\n"
		case op != nil:
			items += "- It " + text + ". See " + code(op.Name()) + ".\n"
		case !told:
			items += "- It " + text + ".\n"
		}
	}
	paragraph(b, items)
}

// legendOf names the fault rules behind the story of a machine, and behind what is wrong at the end.
func legendOf(v replay.View, m *replay.Machine, run *health.Survey) []string {
	legend := run.Findings.Rules(v)
	_, first, last := subjects(v, m)
	legend.AddHits(v.Timeline().At(last), first)
	legend.AddPath(latency.CallPath(v, m))
	return legend.Lines(v)
}
