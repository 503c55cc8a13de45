package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/engine"
	"raftscope/engine/app"
	"raftscope/engine/truncation"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/pages"
	"raftscope/internal/explain/paper"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Options of a run.
type Options struct {
	Print grammar.PrintOptions // defaults for print commands
	Pause time.Duration        // see engine.SessionOptions
	Out   sm.Sink              // also receives all events; may be nil

	// Files is a folder that does not exist yet, or empty. It gets each node's data folder and log, as they are at the end.
	Files string

	// Explain prints a sentence for each instant, with the reasons, instead of only the notable
	// events.
	Explain bool

	// Whole keeps the run in one timeline, however long it gets.
	Whole bool

	failFast bool // an expectation that fails ends the run, like an error
	silent   bool // nobody reads the transcript, so it lacks the events and the summary

	tally *health.Survey // gets all parts of a silent run but the last; may be nil

	acts *fileCommands // gets what each command stood for; may be nil
}

// PlaceError is an error with its position in the file.
type PlaceError struct {
	File string
	Pos  grammar.Pos
	Err  error
}

// Error returns "FILE:LINE:COLUMN: what is wrong".
func (e *PlaceError) Error() string {
	return human.Clean(fmt.Sprintf("%s:%d:%d: %s", e.File, e.Pos.Line, e.Pos.Column, e.Err))
}

func (e *PlaceError) Unwrap() error { return e.Err }

// Judge is Run without a transcript. Wording a long run takes about as much time as following it.
func Judge(ctx context.Context, f *grammar.File, opt Options) (Verdict, error) {
	opt.silent = true
	return Run(ctx, f, io.Discard, opt)
}

// Run runs a scenario and writes its transcript. The first error of a command ends the run, as a
// *PlaceError. A failed expectation does not. When ctx ends, the run ends at once.
func Run(ctx context.Context, f *grammar.File, out io.Writer, opt Options) (Verdict, error) {
	if err := CheckClock(f, opt); err != nil {
		return Verdict{}, err
	}
	files := filesOf(f)
	r := &scenarioRunner{ctx: ctx, stackReader: engine.NewStackReader(files), file: f, opt: opt, w: &transcript{w: out}}
	defer r.stackReader.Close()
	r.pages.UsesBolt = app.UsesBolt
	defer r.pages.Close()
	s, err := engine.Start(f.Cluster, engine.SessionOptions{
		Pause: opt.Pause, Out: opt.Out, Base: files.Base, Reads: files.Reads, Whole: opt.Whole, Retired: r.retire,
		Warn: func(text string) { r.w.say("warning: %s", text) },
	})
	if err != nil {
		return Verdict{}, err
	}
	defer s.Close()
	stop := context.AfterFunc(ctx, s.Interrupt)
	defer stop()
	r.session = s
	err = r.run()
	if err == nil && opt.Files != "" {
		err = saveFiles(s, s.Timeline().View().Roster(), opt.Files)
	}
	err = cmp.Or(err, s.Close())
	v := r.verdict
	v.Stopped, _ = errors.AsType[*PlaceError](err)
	v.Broken, v.Violations, v.firstBroken = r.countViolations()
	v.Digest, v.Events, v.Status, v.Kept = s.Digest().String(), s.Timeline().Events(), s.Status(), s.Timeline()
	if errors.Is(err, context.Canceled) || errors.Is(err, engine.ErrFull) { // the checks below need room too
		r.w.stopped(err)
		return v, err
	}
	r.review(window.Part{View: v.Kept.View(), From: window.ExactFrom(v.Kept), Last: true})
	v.Anomaly = slices.Contains(r.expects, cond.Linearizability)
	var unread error
	if v.History, unread = r.history.Check(history.ScanOf(ctx, v.Kept.View())); unread != nil {
		r.w.stopped(unread)
		return v, unread
	}
	v.Diagnoses = knownbugs.Explain(s.Timeline().View(), v.History)
	if err == nil && !opt.silent {
		r.w.summary(r.paper.Lines()...)
		err = r.printOutcome(v.Status.At, v.History)
	}
	r.conclude(v)
	if r.twoLeaders != "" {
		r.w.summary("a known bug let two nodes lead at once: see raftscope bug " + r.twoLeaders)
	}
	if err == nil {
		if opt.silent {
			return v, nil
		}
		r.w.printUnusedRules(v.Status.Rules)
		err = r.summarize(v.Status.At)
	}
	if err != nil {
		r.w.stopped(err)
		return v, err
	}
	r.w.end(v)
	return v, r.w.err
}

// filesOf returns the options with which a session finds the files that a scenario reads.
func filesOf(f *grammar.File) engine.SessionOptions {
	return engine.SessionOptions{Base: filepath.Dir(f.Name), Reads: grammar.FilesRead(f.Commands())}
}

type scenarioRunner struct {
	ctx         context.Context
	session     *engine.Session
	stackReader *engine.StackReader
	pages       pages.Repeater
	file        *grammar.File
	opt         Options
	paper       paper.SeenDifferences // only with Options.Explain
	w           *transcript
	verdict     Verdict
	repeats     repeatFilter
	totals      summaryTotals
	history     history.LongChecker
	twoLeaders  string // the bug that let two nodes lead at once, if one did
	told        int    // events printed so far
	violations  narrate.ViolationList
	toldBroken  int      // violations printed so far
	expects     []string // rules that the scenario expects to be broken; "" means any
	planned     bool     // the command is a plan, whose commands are printed
	stepping    bool     // the command is a step, whose events are all printed
}

// retire takes what the transcript needs from a timeline that is about to be forgotten.
func (r *scenarioRunner) retire(p window.Part) error {
	r.printEvents(p.Timeline())
	r.review(p)
	switch {
	case r.opt.tally != nil:
		return r.opt.tally.Add(r.ctx, p)
	case r.opt.silent:
		return nil
	}
	return r.totals.add(r.ctx, p)
}

// review adds the newest timeline to the checks at the end of the run.
func (r *scenarioRunner) review(p window.Part) {
	r.history.Take(p)
	if bug, happened := knownbugs.LongLease(p.View, r.file.Cluster.LeaderLeaseTimeout); happened {
		r.twoLeaders = bug.Name
	}
}

func (r *scenarioRunner) run() error {
	for _, line := range r.file.Lines {
		r.w.line(line)
		for i, cmd := range line.Commands {
			if i == 0 || cmd.Position() != line.Commands[i-1].Position() { // a short form can stand for several
				r.otherMeaning(cmd, line)
			}
			if err := r.runTyped(cmd, slices.Contains(line.Reworded, cmd.Position())); err != nil {
				return &PlaceError{File: r.file.Name, Pos: cmd.Position(), Err: err}
			}
			if r.w.err != nil && r.opt.Out == nil { // the recording continues without a transcript
				return r.w.err
			}
		}
	}
	return nil
}

// otherMeaning names the line for what else a command may be meant to do.
func (r *scenarioRunner) otherMeaning(cmd grammar.Command, line grammar.Line) {
	if other, ok := resolve.OtherMeaning(r.session.Timeline().View(), cmd, line.Keyed, ""); ok {
		r.w.say("to %s instead, type: %s", other.Purpose, other.Line)
	}
}

// runTyped runs a command of the file. If its standard form differs, the transcript shows that first.
func (r *scenarioRunner) runTyped(cmd grammar.Command, reworded bool) error {
	now := r.session.Timeline().View()
	all, err := resolve.Command(now, cmd)
	if r.opt.acts != nil && err == nil {
		r.opt.acts.add(cmd, engine.ActAt(now, all))
	}
	for _, c := range all {
		if reworded || len(all) > 1 || c.String() != cmd.String() {
			r.w.say("> %s", grammar.Typed(c))
		}
		if err := r.command(c); err != nil {
			return err
		}
	}
	return err
}

func (r *scenarioRunner) command(cmd grammar.Command) error {
	switch c := cmd.(type) {
	case grammar.Cluster:
		r.narrate()
		return nil
	case grammar.Expect:
		return r.expect(c)
	case grammar.Print:
		return r.print(c)
	}
	rules := r.session.Status().Rules
	_, r.planned = cmd.(grammar.Truncate)
	step, _ := cmd.(grammar.Step)
	if r.stepping = step.N > 0 && !r.opt.Explain; r.stepping {
		r.told = r.session.Timeline().Events()
	}
	r.warnOfFaults(cmd)
	err := r.session.Do(cmd)
	if ctxErr := r.ctx.Err(); ctxErr != nil {
		return ctxErr
	}
	r.narrate()
	if errors.Is(err, engine.ErrDied) {
		return err
	}
	r.printStop(cmd)
	if c, ok := grammar.Plain(cmd).(grammar.Fault); ok && err == nil {
		r.ruleNumber(c)
	}
	if _, ok := cmd.(grammar.Clear); ok {
		r.printClearedRules(rules)
	}
	if injected.HealsAll(cmd) && err == nil {
		if text := injected.Unhealed(r.session.Timeline().View()); text != "" {
			r.w.say("%s", text)
		}
	}
	if movesTime(cmd) {
		r.w.event(r.session.Status().At, "now")
	}
	if c, ok := cmd.(grammar.Break); ok && err == nil {
		r.isSet(c)
	}
	return err
}

// expect checks a condition.
func (r *scenarioRunner) expect(c grammar.Expect) error {
	r.verdict.Expectations++
	t := r.session.Timeline()
	v, err := window.ForCondition(r.ctx, t.View(), window.NamedIn(c.Cond)...)
	if err != nil {
		return err
	}
	holds, saw, err := history.Expect(r.ctx, v, c.Cond)
	if err != nil {
		return err
	}
	if holds {
		r.expects = append(r.expects, cond.Expects(c.Cond, v.Holds)...)
		r.w.say("ok")
		return nil
	}
	r.verdict.Failed++
	r.verdict.missedAfter = cmp.Or(r.verdict.missedAfter, t.Events())
	r.verdict.firstMissed = cmp.Or(r.verdict.firstMissed, fmt.Sprintf("line %d: expected %q, but %s", c.Line, c.Cond, saw))
	r.verdict.Missed = append(r.verdict.Missed, c.Position())
	failure := fmt.Sprintf("FAILED at %s:%d:%d: %s", r.file.Name, c.Line, c.Column, saw)
	r.w.say("%s", failure)
	r.w.failure = cmp.Or(r.w.failure, failure)
	if r.opt.failFast {
		return fmt.Errorf("expected %q, but %s", c.Cond, saw)
	}
	return nil
}

// narrate prints the rest of what a command has caused.
func (r *scenarioRunner) narrate() {
	t := r.session.Timeline()
	r.printEvents(t)
	for _, l := range r.repeats.flush() {
		r.tellBroken(t.At(l.event).Later(l.at))
		r.w.event(l.at, l.text)
	}
	r.tellBroken(t.View())
}

// printEvents prints or collects the lines for the events since the last call.
func (r *scenarioRunner) printEvents(t *replay.Timeline) {
	switch {
	case r.opt.silent:
	case r.stepping:
		r.printStep(t)
	case r.opt.Explain:
		r.explain(t)
	default:
		r.collect(t)
	}
}

// collect keeps the lines of the notable events, and counts those that repeat.
func (r *scenarioRunner) collect(t *replay.Timeline) {
	for ; r.told < t.Events(); r.told++ {
		e := t.Event(r.told)
		l := eventLine{r.told, e.At, narrate.Line(t, r.told)}
		if e.Type == sm.Command && (r.planned && grammar.ClassOf(e.Text) != grammar.NoteClass || grammar.IsExpiry(e.Text)) {
			l.text = "> " + e.Text
		}
		isFirstStart := e.At == 0 && l.text == e.Node+" starts" // the command says that already
		if l.text != "" && !isFirstStart {
			r.repeats.add(sortOf(t, l), l)
		}
	}
}

// explain prints a sentence for each instant since the last call.
func (r *scenarioRunner) explain(t *replay.Timeline) {
	for from := r.told; from < t.Events(); from = r.told {
		_, r.told = narrate.StepBounds(t, from)
		r.paper.Add(t, from, r.told)
		for part := range narrate.InstantParts(t, from, r.told) {
			e := t.Event(part.From)
			r.tellBroken(t.At(part.From).Later(e.At))
			if !part.Command {
				r.explainPart(t, part.From, part.To)
			} else if r.planned || grammar.IsExpiry(e.Text) {
				r.w.event(e.At, "> "+e.Text)
			} else if text := narrate.Line(t, part.From); text != "" {
				r.w.event(e.At, text)
			}
		}
	}
}

// explainPart explains the events from (included) to (excluded). Notes with plans are printed as
// they are, because they can be long.
func (r *scenarioRunner) explainPart(t *replay.Timeline, from, to int) {
	for i := from; r.planned && i < to; i++ {
		if t.Event(i).Type != sm.Note {
			continue
		}
		if i > from {
			r.explainPart(t, from, i)
		}
		if text := narrate.Line(t, i); text != "" {
			r.w.event(t.Event(i).At, text)
		}
		from = i + 1
	}
	if text := narrate.ExplainInstant(t, from, to); text != "" {
		r.w.event(t.Event(from).At, text)
	}
}

// printStep prints all events of a step.
func (r *scenarioRunner) printStep(t *replay.Timeline) {
	for ; r.told < t.Events(); r.told++ {
		e := t.Event(r.told)
		r.tellBroken(t.At(r.told).Later(e.At))
		if r.visible(e) {
			r.w.event(e.At, t.Describe(r.told, r.opt.Print.Real))
		}
	}
}

// visible reports whether steps prints an event. It leaves out commands, raft's log and real
// durations.
func (r *scenarioRunner) visible(e sm.Event) bool {
	real := e.Type == sm.Attributed && sm.IsReal(e.Key)
	return (e.Type != sm.Command || grammar.IsExpiry(e.Text)) && e.Type != sm.Log && (!real || r.opt.Print.Real)
}

// transcript writes the output of a run. It keeps the writer's first error.
type transcript struct {
	failure string // of the first expectation that failed
	w       io.Writer
	err     error
}

func (t *transcript) printf(format string, args ...any) {
	if t.err == nil {
		_, t.err = fmt.Fprintf(t.w, format, args...)
	}
}

// line repeats a line of the scenario. Commands get a prompt.
func (t *transcript) line(l grammar.Line) {
	text := human.Clean(strings.TrimRight(l.Text, " \t"))
	if len(l.Commands) > 0 {
		text = "> " + text
	}
	t.printf("%s\n", text)
}

// indent begins each line that a command prints.
const indent = "  "

// say writes one line without control characters.
func (t *transcript) say(format string, args ...any) {
	t.printf("%s%s\n", indent, human.Clean(fmt.Sprintf(format, args...)))
}

func (t *transcript) event(at sm.Time, text string) { t.say("%s  %s", human.Seconds(at), text) }

// stopped ends the transcript after an error.
func (t *transcript) stopped(err error) {
	if errors.Is(err, context.Canceled) {
		t.printf("= interrupted\n")
		return
	}
	t.summary("stopped: " + err.Error())
}

// summary writes lines above the verdict.
func (t *transcript) summary(lines ...string) {
	for _, line := range lines {
		t.printf("= %s\n", human.Clean(line))
	}
}

// end ends the transcript with the verdict.
func (t *transcript) end(v Verdict) {
	verdict := "nothing expected"
	switch {
	case v.Failed > 0:
		verdict = fmt.Sprintf("%d of %d expectations FAILED", v.Failed, v.Expectations)
	case v.Expectations > 0:
		verdict = fmt.Sprintf("%d of %d expectations met", v.Expectations, v.Expectations)
	}
	verdict += brokenText(v)
	if v.History.Result == history.NotDecided {
		verdict += ", linearizability not decided"
	}
	if t.failure != "" { // it may be hundreds of lines above
		t.summary(t.failure)
	}
	t.printf("= %s; %d events, digest %s\n", verdict, v.Events, v.Digest)
}

// conclude prints the verdict on the history, and the causes of the violations.
func (r *scenarioRunner) conclude(v Verdict) {
	var own app.App
	if a, err := app.Lookup(v.Kept.App()); err == nil {
		own = a.App
	}
	if own.Serve == nil { // otherwise a single server has checked the calls
		r.w.summary(v.History.Lines()...)
	}
	r.w.summary(forgottenLines(v.Kept.Watcher().Undecided())...)
	r.w.summary(knownbugs.Summary(v.Diagnoses)...)
	for _, d := range v.Diagnoses {
		if advice := own.Suggest(d.Class.Option()); advice != "" {
			r.w.summary(strings.TrimSuffix(advice, "."))
		}
	}
}

// warnOfFaults names the faults that may prevent a truncation.
func (r *scenarioRunner) warnOfFaults(cmd grammar.Command) {
	if _, ok := cmd.(grammar.Truncate); !ok {
		return
	}
	if warning := truncation.Warning(r.session.Timeline().View()); warning != "" {
		r.w.say("%s", warning)
	}
}
