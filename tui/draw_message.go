package tui

import (
	"errors"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// userMessage is a text for the user. It stays while the user only looks around, and ends with
// the next key that does something.
type userMessage struct {
	clock realClock // required

	text  string
	err   error // what the text tells of, or nil
	bad   bool  // an error
	busy  bool  // only true while the running command runs
	since time.Time

	unhealed bool // it names the faults that heal has left

	held string // see hold

	warning, warned string // the warnings of this key and of the one before
}

// messageShown is how long, in real time, a message stays during a run, where no next key
// may come.
const messageShown = time.Second

// say shows a text, unless it is empty.
func (g *userMessage) say(text string) {
	if text != "" {
		g.text, g.bad, g.busy, g.since = oneLine(human.Advice(text)), false, false, g.clock.Now()
		g.unhealed = false
		g.err = nil
	}
}

// sayWhileBusy shows a text that ends with the running command.
func (g *userMessage) sayWhileBusy(text string) {
	g.say(text)
	g.busy = true
}

// fail shows an error. It returns false if that is nil.
func (g *userMessage) fail(err error) bool {
	if err != nil {
		g.say(errorText(err))
		g.err = err
		g.bad, g.busy = true, false
	}
	return err != nil
}

// failWhileBusy shows an error that ends with the running command.
func (g *userMessage) failWhileBusy(err error) {
	g.fail(err)
	g.busy = true
}

// sayUnhealed shows which faults heal has left, unless that text is empty.
func (g *userMessage) sayUnhealed(text string) {
	g.say(text)
	g.unhealed = text != ""
}

// fillIn shows a text as it is, where there would be no message.
func (g *userMessage) fillIn(text string) { g.text = text }

// hold shows an error before any other text, until the user presses a key or clicks. It ignores nil. What the cockpit says as it
// opens would replace an ordinary message before anybody has read it.
func (g *userMessage) hold(err error) {
	if err != nil {
		g.held = oneLine(err.Error())
	}
}

// release ends what hold shows.
func (g *userMessage) release() { g.held = "" }

// withHeld returns the message as it is shown.
func (g *userMessage) withHeld() userMessage {
	shown := *g
	if g.held != "" {
		shown.text = strings.TrimSuffix(g.held+"; "+g.text, "; ")
		shown.bad = true
	}
	return shown
}

func (g *userMessage) clear() {
	g.text, g.bad, g.busy = "", false, false
	g.unhealed = false
	g.err = nil
}

// keepFor lets the message stay for a time, instead of messageShown.
func (g *userMessage) keepFor(d time.Duration) { g.since = g.clock.Now().Add(d - messageShown) }

// expire removes a message that has been there long enough.
func (g *userMessage) expire() {
	if g.clock.Now().Sub(g.since) > messageShown {
		g.clear()
	}
}

// jobEnded removes the message that a command is still running.
func (g *userMessage) jobEnded() {
	if g.busy {
		g.clear()
	}
}

// onKey notes that a key is pressed. A warning is only for the next key.
func (g *userMessage) onKey() { g.warned, g.warning = g.warning, "" }

// confirmWarning reports whether the last key has shown a warning. If not, it shows the warning.
func (g *userMessage) confirmWarning(text string) bool {
	if g.warned != text && g.warning != text {
		g.warning = text
		g.say(text)
		return false
	}
	return true
}

// lines returns the message as it is drawn on a screen.
func (g *userMessage) lines(screen grid.Rect) []string {
	if g.text == "" {
		return nil
	}
	return grid.Wrap(g.text, min(screen.W-4, pane.ProseWidth+20), screen.H)
}

func oneLine(text string) string {
	return human.Clean(strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' }), "; "))
}

func firstWord(text string) string {
	w, _, _ := strings.Cut(text, " ")
	return w
}

// seekText returns what a seek says, and which key helps. The debugger knows no keys.
func seekText(t debugger.Seek) string { return t.Say + obstacleHints[t.Obstacle] }

var obstacleHints = map[debugger.SeekObstacle]string{
	debugger.AtPresent:         ": s steps",
	debugger.NodeNeverFinishes: ". Press S to run until it changes",
	debugger.AlreadyFinished:   ". Press s to see what follows",
}

// errorText is seekText for an error.
func errorText(err error) string {
	for _, h := range errorHints {
		if errors.Is(err, h.err) {
			return err.Error() + ". " + h.hint
		}
	}
	return err.Error()
}

var errorHints = []struct {
	err  error
	hint string
}{
	{debugger.ErrDead, "You can go back and act there, or undo with u. print log shows its last output"},
	{debugger.ErrWallPast, "Press end to return there"},
	{debugger.ErrManyBranches, "Press | to drop one"},
	{debugger.ErrOneBranch, "To start another one, go back with [ and act there"},
	{debugger.ErrNoRedo, "Press | to see all branches"},
}

// missText says that what a key has waited for does not come, and what to do.
func (m *Model) missText(wait debugger.KeyWait, miss debugger.MissedWait) string {
	end := m.scene.End
	text := wait.Late + " within " + human.Lasting(miss.Within)
	if miss.Stays {
		text = "the clock stays: " + text
	}

	awaited := end.Machine(wait.Of)
	isHeld := awaited.Known() && awaited.IsHeld()
	if isHeld {
		text += ", because it is held"
	}

	hasFault := func(node string) bool { return narrate.FaultOn(end, end.Node(node)) != "" }
	switch {
	case miss.Why != "":
		return text + ". " + miss.Why
	case m.isRowOfOpenSubject(wait.Of):
		subject := narrate.LabelOf(end, end.Machine(m.scene.Subject).Machine).What
		return text + ". To finish " + subject + " instead, select the top row: press g, then f"
	case len(end.Held()) > 0 || slices.ContainsFunc(end.Nodes(), hasFault):
		return text + ". To see the faults, press x"
	case miss.Stays:
		return text + ". To run anyway, press space"
	}
	return text
}

// isRowOfOpenSubject reports whether the cursor is on a machine's row in the tree of another one, which f could still finish.
func (m *Model) isRowOfOpenSubject(id sm.ID) bool {
	d, s := &m.display, &m.scene
	isInTree := d.page() == pageTree && d.focus == regionSubject
	return isInTree && id != 0 && id == s.Selected && id != s.Subject && isUnfinished(s.View, s.View.Machine(s.Subject))
}
