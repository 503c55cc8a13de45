package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay/notes"
)

// A share token has commands and a digest, but no events. If the commands give another run here, nothing of the sender's run is
// left to show. So queries and exports fail, and the cockpit only shows that other run if the user agrees.

// errOtherRun claims no cause, because a token says neither which release nor which Go has made it.
var errOtherRun = errors.New("the share token gives another run here than its sender had. It does not say which build made it. " +
	"If that used Go 1.26, make it a recording with " + debugger.LastOfOldGo + ": export TOKEN --to recording -o run.rsc. " +
	`The changelog has the steps, under "Upgrade to Go 1.27". Otherwise, ask the sender for the recording`)

var errOtherRunDeclined = errors.New("not opened, because the share token gives another run")

// These mark the other run.
const (
	otherRunWarning = "not the sender's run"
	otherRunNotice  = "this is not what the sender saw, because the share token gives another run here"
)

// otherRunNotes replace the sender's notes, which are about other events. Every branch and every saved file has the first event.
var otherRunNotes = notes.List{{Moment: notes.Moment{Seq: 1}, Text: "This is not the sender's run. Their share token gave other events here."}}

// forCockpit returns s for a command that shows its input in the cockpit.
func (s streams) forCockpit() streams {
	s.showsRun = true
	return s
}

// allowOtherRun fails unless the user wants to see the other run of a share token.
func (s streams) allowOtherRun(ctx context.Context) error {
	if !s.showsRun {
		return errOtherRun
	}
	term, err := s.terminal("")
	if err != nil {
		return errOtherRun
	}

	var text strings.Builder
	writeWrapped(&text, "", human.Sentence(human.Capital(errOtherRun.Error())))
	fmt.Fprintf(term.out, "\n%s\n", &text)
	return term.confirm(ctx, "Show the other run anyway, without the sender's notes?", errOtherRunDeclined)
}

// markAsOtherRun keeps a live run from passing for the run of the token's sender.
func (r *liveRun) markAsOtherRun() {
	r.warning = otherRunWarning
	r.notice = sentences(otherRunNotice, r.notice)
}
