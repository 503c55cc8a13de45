package inspect

import (
	"context"
	"fmt"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/pages"
	"raftscope/internal/explain/sequence"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/window"
)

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
