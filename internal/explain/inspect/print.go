package inspect

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/pages"
	"raftscope/internal/explain/sequence"
	"raftscope/internal/explain/winners"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// logsWidth is the width of printed logs.
const logsWidth = 120

// Printer has a moment, and what its events do not say. Printing changes nothing, so it can run in the background.
type Printer struct {
	View   replay.View     // required; it must have the PrintedMachines of a command
	Target source.Target   // required if a command NeedsTarget
	Pages  *pages.Repeater // required for print pages
	Digest *sm.Digest      // of the events of View; nil: read them all
	Breaks []breaks.State
	Rules  []grammar.RuleState

	// Narrow leaves out the columns of the outcomes that only have names to type.
	Narrow bool
}

// RefusedError is the error of a command that makes no sense at the moment.
type RefusedError struct{ error }

// Unwrap returns the reason.
func (r RefusedError) Unwrap() error { return r.error }

// NeedsTarget reports whether a command looks into raft.
func NeedsTarget(c grammar.Print) bool {
	return c.What == grammar.PrintGoroutines || c.What == grammar.PrintStack || c.What == grammar.PrintRaft
}

// PrintedMachines returns the machines that a command is about. Of a long run, the caller must load them first.
func PrintedMachines(c grammar.Print) []cond.Ref {
	switch c.What {
	case grammar.PrintTree, grammar.PrintPages, grammar.PrintMachine, grammar.PrintStack:
		return []cond.Ref{c.Machine}
	}
	return nil
}

// Print writes the output of a command. What grows with the run is written as it comes, and the rest only if it is complete.
func (p Printer) Print(ctx context.Context, w io.Writer, c grammar.Print) error {
	switch c.What {
	case grammar.PrintOutcomes:
		return p.outcomes(ctx, w, c.Options.Failed)
	case grammar.PrintHistory:
		return history.PrintRun(ctx, w, p.View, c.Options.JSON)
	case grammar.PrintEvents, grammar.PrintLog:
		return window.Scan(ctx, p.View, func(part window.Part) error { return PrintEvents(w, part.View, part.From, c) })
	}
	var b bytes.Buffer
	if err := p.state(ctx, &b, c); err != nil {
		return RefusedError{err}
	}
	_, err := b.WriteTo(w)
	return err
}

// state prints a part of the state at the moment.
func (p Printer) state(ctx context.Context, w io.Writer, c grammar.Print) error {
	switch v := p.View; c.What {
	case grammar.PrintTree:
		return p.tree(w, c.Machine, c.Options)
	case grammar.PrintPages:
		return p.pages(ctx, w, c.Machine)
	case grammar.PrintView:
		return p.view(ctx, w, c)
	case grammar.PrintMachine:
		return printMachine(w, v, c.Machine)
	case grammar.PrintNode:
		return PrintNode(w, v, c.Node)
	case grammar.PrintData:
		return PrintData(ctx, w, v, c.Node)
	case grammar.PrintLogs:
		return PrintLogs(w, v, c.Options.Views)
	case grammar.PrintWinners:
		return winners.At(v).Print(w)
	case grammar.PrintSettings:
		return printSettings(w, v)
	case grammar.PrintNodes:
		return v.NodesText(w)
	case grammar.PrintDigest:
		return p.digest(ctx, w)
	case grammar.PrintHeld:
		return v.HeldText(w)
	case grammar.PrintGoroutines:
		return source.PrintGoroutines(ctx, w, p.Target, v, c.Node)
	case grammar.PrintStack:
		return source.PrintStack(ctx, w, p.Target, v, c.Machine)
	case grammar.PrintRaft:
		return source.PrintVariables(ctx, w, p.Target, v, c.Node, c.Options.Field)
	case grammar.PrintRules:
		p.rules(w)
	case grammar.PrintBreaks:
		p.breaks(w)
	default:
		return fmt.Errorf("cannot print %q", c.What)
	}
	return nil
}

// PrintLogs writes the logs, and who can win if that decides what becomes of them. views adds replay.View.ViewsText.
func PrintLogs(w io.Writer, v replay.View, views bool) error {
	err := v.LogsText(w, logsWidth)
	if err == nil && views {
		err = v.ViewsText(w)
	}
	if err != nil {
		return err
	}

	outlook := winners.At(v)
	if outlook.IsOpen() {
		return outlook.Print(w)
	}
	if text := outlook.PowerText(); text != "" {
		_, err = fmt.Fprintln(w, text)
	}
	return err
}

func (p Printer) tree(w io.Writer, of cond.Ref, opt grammar.PrintOptions) error {
	root := p.View.Find(of)
	if !root.Known() {
		return fmt.Errorf("there is no %s", of)
	}
	return TreePrinter{View: p.View, Root: root.ID()}.Print(w, opt)
}

func (p Printer) digest(ctx context.Context, w io.Writer) (err error) {
	if p.Digest == nil {
		p.Digest = new(sm.Digest)
		*p.Digest, err = window.Digest(ctx, p.View)
	}
	fmt.Fprintf(w, "digest %s after %d events\n", p.Digest, p.View.Events())
	return err
}

func (p Printer) rules(w io.Writer) {
	if len(p.Rules) == 0 {
		fmt.Fprintln(w, "there are no fault rules")
	}
	for _, rule := range p.Rules {
		fmt.Fprintf(w, "rule %d: %s; %s\n", rule.N, rule.Text, firedText(rule))
	}
}

func firedText(rule grammar.RuleState) string {
	text := "never matched"
	times := human.Pick(int(rule.Fired), "once", fmt.Sprintf("%d times", rule.Fired))
	switch {
	case rule.MayLack && rule.Fired == 0:
		text = "may have matched without an event"
	case rule.MayLack:
		text = "matched at least " + times
	case rule.Fired > 0:
		text = "matched " + times
	}

	switch {
	case rule.Cleared:
		text += ", and is cleared"
	case rule.Spent:
		text += ", and no longer applies"
	case rule.MayBeSpent:
		text += ", and may be spent"
	}
	return text
}

func (p Printer) breaks(w io.Writer) {
	if len(p.Breaks) == 0 {
		fmt.Fprintln(w, "no breakpoints")
	}
	for _, b := range p.Breaks {
		about := []string{"met " + human.Plural(b.Hits, "time")}
		if b.Ignore > 0 {
			about = append(about, "ignores the next "+human.Plural(b.Ignore, "hit"))
		}
		if b.Once {
			about = append(about, "once")
		}
		if b.Disabled {
			about = append(about, "disabled")
		}

		limit := ""
		if c, err := cond.Parse(1, b.Cond, p.View.Timeline().Scope()); err == nil { // it can name a node of another branch
			limit = window.WaitLimit(p.View.Timeline(), c)
		}
		fmt.Fprintf(w, "breakpoint %d: %s (%s)%s\n", b.N, cmp.Or(b.Typed, b.Cond), strings.Join(about, ", "), limit)
	}
}

// PrintEvents is print events or print log for the events of a view from a position on. They must be loaded.
func PrintEvents(w io.Writer, v replay.View, from int, c grammar.Print) (err error) {
	t := v.Timeline()
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	for i := from; i < v.Events() && err == nil; i++ {
		switch e := t.Event(i); {
		case !PrintsEvent(c, e):
		case c.Options.JSON:
			err = enc.Encode(t.EventJSON(i, c.Options.Real))
		default:
			_, err = fmt.Fprintf(w, "%s  %s\n", human.Seconds(e.At), t.Describe(i, c.Options.Real))
		}
	}
	return err
}

// PrintsEvent reports whether print events or print log has a line for an event.
func PrintsEvent(c grammar.Print, e sm.Event) bool {
	if c.What == grammar.PrintLog {
		return e.Type == sm.Log
	}
	differsBetweenRuns := e.Type == sm.Attributed && sm.IsReal(e.Key)
	return !differsBetweenRuns || c.Options.Real || c.Options.JSON
}

// pages prints what a disk operation does to its files.
func (p Printer) pages(ctx context.Context, w io.Writer, of cond.Ref) error {
	op := p.View.Find(of)
	switch {
	case !op.Known():
		return fmt.Errorf("there is no %s", of)
	case facts.IsKind(op, catalog.Snapshot):
		return pages.SnapshotSection(p.View, op).Print(w)
	case !pages.IsStoreCall(op):
		return fmt.Errorf("%s writes no pages. Name an append, truncate, compact, meta or snapshot, like append@n1", of)
	}

	result, err := p.Pages.Result(ctx, p.View, op)
	if err != nil {
		return err
	}
	return pages.SectionOf(p.View, op, result, false).Print(w)
}

// ViewOf returns the moment that a print view shows, if the run is at end. It has the operations of the place, also in a long run.
// It fails if the moment is in the future, if it lacks an operation, or like window.With.
func ViewOf(ctx context.Context, end replay.View, c grammar.Print) (v replay.View, err error) {
	v = end
	if c.At != nil {
		if c.At.At > end.Now() {
			return v, fmt.Errorf("--at %s is in the future: the run is at %s", c.At, grammar.Instant{At: end.Now()})
		}
		if v, err = window.LoadUntil(ctx, end, 0, c.At.At); err != nil {
			return v, err
		}
		v = notes.AtInstant(*c.At, v)
	}

	if v, _, err = window.WithLifetime(ctx, v, c.Place.Operations()...); err != nil {
		return v, err
	}
	for _, name := range c.Place.Operations() {
		if !v.Find(name).Known() {
			return v, fmt.Errorf("there is no %s at %s", name, grammar.Instant{At: v.Now()})
		}
	}
	return v, nil
}

// view prints the text that comes closest to a page of the cockpit.
func (p Printer) view(ctx context.Context, w io.Writer, c grammar.Print) (err error) {
	if p.View, err = ViewOf(ctx, p.View, c); err != nil {
		return err
	}

	page, subject := c.Place.Page, p.View.Find(c.Place.Subject)
	switch hasTree := subject.Known() && (page == grammar.PageTree || page == grammar.PageVoters); {
	case hasTree && pages.IsStoreCall(subject):
		return p.pages(ctx, w, c.Place.Subject)
	case hasTree:
		return p.tree(w, c.Place.Subject, c.Options)
	case page == grammar.PageLogs:
		return PrintLogs(w, p.View, false)
	case page == grammar.PageMessages:
		printMessages(w, p.View)
	default:
		fmt.Fprintln(w, "only the cockpit shows this page")
	}
	return nil
}

// messagesBack is how many steps printMessages goes back, about as many as a screen has.
const messagesBack = 40

// printMessages prints the newest messages.
func printMessages(w io.Writer, v replay.View) {
	all := sequence.Of(v, sequence.Skip(v.Timeline(), v.Events(), -messagesBack), v.Events()).Messages
	if len(all) == 0 {
		fmt.Fprintln(w, "there are no recent messages")
	}

	fates := map[sequence.MessageFate]string{sequence.Flying: ", in flight", sequence.Held: ", held", sequence.Lost: ", lost"}
	for _, m := range all {
		fmt.Fprintf(w, "%s  %s to %s: %s%s\n", human.Seconds(m.Sent), m.From, m.To, m.Text, fates[m.Fate])
	}
}
