package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/omission"
	"raftscope/internal/scenario"
	"raftscope/recorder"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

func newShare(s streams) *cobra.Command {
	var at string
	c := &cobra.Command{
		Use:   "share [flags] FILE",
		Short: "Print one line that opens the same run on another computer",
		Long: "Print one line that opens the same run on another computer.\n\n" +
			"Paste the line into a chat or an issue. It contains the commands of the run,\n" +
			"with all keys, values and notes. The receiver's raftscope runs them again, and\n" +
			"checks that they give the same events. Another version works too, if it\n" +
			"gives those events.\n\n" +
			"If the run is too long for a line, or reads files, send the recording instead.",
		Example: "  raftscope share run.rsc              share the whole run\n" +
			"  raftscope share run.rsc --at 412     share it up to event 412\n" +
			"  raftscope share run.rsc --at 1.5s    share its first 1.5 seconds",
		Args: argCount(1, -1, "one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			return withCleanup(c, s, func() error {
				whole := repeatable
				whole.Verify = true
				r, err := withCluster(s.openRun(c.Context(), args, readFlags{at: at}, whole))
				if err != nil {
					return err
				}
				line, err := debugger.RunOrigin(r.header).Share(c.Context(), r.view, notesUntil(s.err, r.notes(), notes.MomentOf(r.view))...)
				if err != nil {
					return fmt.Errorf("%s: %w", r.in, debugger.WithEarlier(err, "To share the part before that, type: raftscope share "+r.in.shellArgs()+" --at"))
				}
				r.sayOmissions(r.omissions().Without(omission.Branches)) // r.notes has named them, with their notes
				return emit(s.out, line+"\n")
			})
		},
		ValidArgsFunction: completeUpTo(1, completeRecordings),
	}
	addAt(c, &at)
	return c
}

// commandsShown is how many commands of a shared line are printed before they run.
const commandsShown = 40

// sharedRun returns the run of a shared line. Its start fails like story.Play.
func sharedRun(line string, w io.Writer) (liveRun, error) {
	story, err := scenario.ParseShareLine(line)
	if err != nil {
		return liveRun{}, err
	}
	saved := save.Investigation{Recorded: 1, Current: 1, Branches: []save.Branch{{Number: 1, Notes: story.Notes}}}
	return liveRun{cluster: story.Cluster, saved: debugger.Restoration{Investigation: saved}, name: "share token", start: func(ctx context.Context, opt engine.SessionOptions) (*engine.Session, string, error) {
		s, err := play(ctx, story, opt, w)
		return s, "this is the shared moment, with the same events as the sender's. Press [ to look back", err
	}}, nil
}

// play is story.Play. It first prints the commands to w, because they come from somebody else and may take long.
func play(ctx context.Context, story *scenario.SharedRun, opt engine.SessionOptions, w io.Writer) (*engine.Session, error) {
	all := append([]string{story.Cluster.WithoutSwitches().String()}, story.Commands()...)
	fmt.Fprintln(w, "The line runs these commands:")
	for _, text := range all[:min(len(all), commandsShown)] {
		fmt.Fprintln(w, " ", human.Clean(human.Clip(text, 200)))
	}
	if more := len(all) - commandsShown; more > 0 {
		fmt.Fprintf(w, "  and %d more\n", more)
	}
	defer sayIfSlow(w, "they are still running")()
	return story.Play(ctx, opt)
}

// recordLine runs a shared line, and saves it as a recording. Only a terminal gets its commands. isOther says that the user has
// accepted another run than the sender's.
func (s streams) recordLine(ctx context.Context, line, to string) (isOther bool, err error) {
	story, err := scenario.ParseShareLine(line)
	if err != nil {
		return false, err
	}
	commands := io.Discard
	if isTerminal(s.err) {
		commands = s.err
	}
	session, err := play(ctx, story, engine.SessionOptions{}, commands)
	if session == nil {
		return false, err
	}
	defer session.Close()

	noted := story.Notes
	if isOther = err != nil; isOther {
		if err := s.allowOtherRun(ctx); err != nil {
			return false, err
		}
		noted = otherRunNotes
	}

	end := session.Timeline().View().Later(session.Now())
	work := save.InvestigationOf(end)
	work.Branches[0].Notes = noted
	header := recorder.Header{Seed: story.Cluster.Seed, Versions: engine.Versions()}
	return isOther, save.Write(ctx, to, end, save.Options{Header: header, Investigation: work})
}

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
