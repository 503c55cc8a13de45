package tui

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// laterVerdicts has what may follow each verdict that promises something. Any verdict may follow the others.
var laterVerdicts = map[facts.LossVerdict][]facts.LossVerdict{
	facts.VerdictSafe:        {facts.VerdictSafe, facts.VerdictCommitted},
	facts.VerdictCommitted:   {facts.VerdictCommitted},
	facts.VerdictNoEffect:    {facts.VerdictNoEffect, facts.VerdictLost},
	facts.VerdictLost:        {facts.VerdictLost},
	facts.VerdictNeverStored: {facts.VerdictNeverStored},
}

var (
	presentTense   = regexp.MustCompile(`\b(is|are|has|have|waits|will|can|may)\b`)
	numberWithUnit = regexp.MustCompile(`\b\d[\d.,]*( (s|ms|µs)\b)?`)
)

// The generated runs rarely have these.
func TestPastOfRetriedWrites(t *testing.T) {
	for name, lines := range map[string]string{
		"two attempts commit":     "delay append-rpc n1>all answers by=150ms ; write n1 set x 1 retry ; advance 100ms ; crash n1 ; advance 5s",
		"an open attempt is lost": "freeze n1 for=4s ; write n1 set x 1 retry ; advance 6s",
		"the retry is only cached": "delay append-rpc n1>all answers by=150ms ; write n1 set x 1 retry ; advance 100ms ; crash n1 ; " +
			"run until commit n2 >= 3 or commit n3 >= 3 ; disk all nosync ; advance 5s",
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			end := scenariotest.Lines(t, "cluster leader=n1 seed=3\nrun until leader ; advance 200ms\n"+lines).View()
			if call := facts.CallOf(end, end.Exec(1).Machine); len(call.Attempts) < 2 {
				t.Fatal("the client has not retried")
			}
			checkPast(t, end)
		})
	}
}

// usualStride is how many writes succeed at their first attempt for each one that checkPast reads.
const usualStride = 8

// checkPast checks that the past does not change: a write's verdict only moves forward, and a sentence in the past tense keeps its numbers.
func checkPast(t *testing.T, end replay.View) {
	edits := slices.DeleteFunc(slices.Clone(end.Commands()), func(at uint32) bool { return !rewritesPast(end.Timeline().Event(int(at)).Text) })
	recovery := firstRecovery(end)

	for i, write := range end.ByKind(catalog.Exec) {
		isUsual := end.Of(write).StateName() == catalog.Done && i%usualStride != 0
		if isUsual || end.RetryOf(write).Known() {
			continue
		}

		var told pastOfWrite
		for _, v := range momentsOf(end, write) {
			if v.Events() > recovery {
				break
			}
			if slices.ContainsFunc(edits, func(at uint32) bool { return told.events <= int(at) && int(at) < v.Events() }) {
				told = pastOfWrite{}
			}
			told.add(t, v, write)
		}
	}
}

// firstRecovery returns its position, or the end of a run without one. The nodes that a recovery leaves out can form a second
// cluster at any later time, so no verdict after it is final.
func firstRecovery(end replay.View) int {
	for _, at := range end.Commands() {
		if _, ok := grammar.Recorded(end.Timeline().Event(int(at)).Text).(grammar.Recover); ok {
			return int(at)
		}
	}
	return end.Events()
}

// rewritesPast reports whether a command breaks the rules that a verdict relies on.
func rewritesPast(command string) bool {
	return grammar.ClassOf(command) == grammar.EditClass || strings.HasPrefix(command, "corrupt raft")
}

// momentsOf returns a view after each attempt has ended, and others at growing distances from the write's beginning.
func momentsOf(end replay.View, write *replay.Machine) (all []replay.View) {
	times := []sm.Time{end.Now()}
	for age := sm.Time(time.Millisecond); write.Born()+age < end.Now(); age *= 2 {
		times = append(times, write.Born()+age)
	}
	for _, attempt := range facts.CallOf(end, write).Attempts {
		times = append(times, attempt.Since()-1, attempt.Since())
	}

	slices.Sort(times)
	for _, at := range slices.Compact(times) {
		if at >= write.Born() {
			all = append(all, end.Timeline().AtTime(at).Later(at))
		}
	}
	return all
}

// pastOfWrite is what the earlier moments have said about a write.
type pastOfWrite struct {
	events    int
	verdict   facts.LossVerdict
	words     string            // of the verdict
	sentences map[string]string // by their words without the numbers
}

func (p *pastOfWrite) add(t *testing.T, v replay.View, write *replay.Machine) {
	call := facts.CallOf(v, write)
	progress, _, _ := facts.ProgressOfCall(v, call)
	verdict := facts.VerdictOf(v, call, &progress)

	// With writes in caches, the proof of safety can lapse for a while. That claims nothing, and the earlier promise must still hold.
	isInDoubt := !v.TrustsCommits() && (verdict == facts.VerdictCommittedInDoubt || verdict == facts.VerdictUncommitted)
	if verdict == facts.NoVerdict || isInDoubt {
		return
	}

	words := narrate.VerdictForms(call, verdict, &progress)[0]
	if later, isPromise := laterVerdicts[p.verdict]; isPromise && !slices.Contains(later, verdict) {
		t.Errorf("%s at %v: %q follows %q", write.Name(), time.Duration(v.Now()), words, p.words)
	}
	p.events = v.Events()
	p.verdict = verdict
	p.words = words

	if p.sentences == nil {
		p.sentences = map[string]string{}
	}
	course, _ := narrate.CourseOf(v, v.Of(write), latency.Path(v, write))
	for sentence := range strings.SplitSeq(words+" "+course.Text+" "+course.More, ". ") {
		if presentTense.MatchString(sentence) {
			continue
		}

		sentence = strings.Trim(sentence, ". ")
		form := numberWithUnit.ReplaceAllString(sentence, "#")
		if earlier, wasTold := p.sentences[form]; wasTold && earlier != sentence {
			t.Errorf("%s at %v: %q follows %q", write.Name(), time.Duration(v.Now()), sentence, earlier)
		}
		p.sentences[form] = sentence
	}
}
