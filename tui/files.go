package tui

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/sm/catalog"
)

// loadedMsg says that reading the recording has ended.
type loadedMsg struct{ err error }

// load starts to read the recording.
func (m *Model) load() tea.Cmd {
	if m.src.Load == nil {
		return nil
	}
	return tea.Batch(guarded(func() tea.Msg { return loadedMsg{m.src.Load(m.ctx)} }), m.frames())
}

// onLoaded records how reading ended. The cursor stays where it is.
func (m *Model) onLoaded(msg loadedMsg) {
	if m.src.Loading != nil {
		m.loading = m.src.Loading()
	}
	m.loading.Done = true
	switch {
	case msg.err != nil && m.ctx.Err() == nil:
		m.loading.Err = msg.err
		m.fail(fmt.Errorf("cannot read the rest of the recording: %w", msg.err))
	case len(m.loading.Reasons) > 0:
		m.fail(damaged(m.loading.Reasons))
	}
	m.touch()
}

// damaged returns an error with the first damage and the number of others.
func damaged(reasons []string) error {
	if len(reasons) == 1 {
		return errors.New(reasons[0])
	}
	return fmt.Errorf("%s, and %s. To list them, type: raftscope info", reasons[0], plural(len(reasons)-1, "more problem"))
}

// openingEvents is how many notable events findOpening checks.
const openingEvents = 100

// findOpening moves a new recording to its first leader, because there is little to see
// before. One that does not say who leads opens at its end. If the user has already moved, it does
// nothing.
func (m *Model) findOpening() {
	t := m.timeline()
	if !m.opening || t.Events() == 0 {
		return
	}
	for i, n := t.NextNotable(-1, 1), 0; i >= 0 && n < openingEvents; i, n = t.NextNotable(i, 1), n+1 {
		// The node's own state counts. The others may learn of the leader much later.
		v := t.At(t.EndOfInstant(i))
		if w := v.Machine(t.Event(i).Machine); w.Known() && w.Kind().Model() == catalog.Node && w.StateName() == catalog.Leader {
			m.moment, m.opening = m.at(v.Events()), false
			return
		}
	}
	if m.loading.Done || m.src.Load == nil {
		m.opening = false
		if !t.HasRoles() {
			m.moment = m.at(t.Events())
		} else if to, ok := t.NextVisible(0, 1); ok {
			m.moment = m.at(to)
		}
	}
}

// savedMsg is the result of saving the run.
type savedMsg struct {
	path   string
	events int // the file has at least this many
	err    error
	then   func() tea.Cmd
}

// save writes the run to a file in the background.
func (m *Model) save(path string, force bool, then func() tea.Cmd) tea.Cmd {
	switch {
	case m.src.Save == nil:
		m.fail(fmt.Errorf("save %s: this is already a recording", path))
		return nil
	case m.work.busy:
		m.failBusy()
		return nil
	}
	m.say("saving " + path)
	events := m.timeline().Events() // later events may be missing in the file
	return guarded(func() tea.Msg {
		return savedMsg{path, events, m.src.Save(m.ctx, path, force), then}
	})
}

func (m *Model) onSaved(msg savedMsg) tea.Cmd {
	switch {
	case errors.Is(msg.err, fs.ErrExist):
		m.fail(fmt.Errorf("%s already exists. To overwrite it, type: save %s force", msg.path, msg.path))
		return nil
	case msg.err != nil:
		m.fail(msg.err)
		return nil
	}
	m.savedAt = max(m.savedAt, msg.events)
	m.say(fmt.Sprintf("saved. To open it, type: raftscope replay %s", msg.path))
	return msg.then()
}

// unsaved reports whether the user would lose work: there are events since the last save,
// and the run is not being recorded.
func (m *Model) unsaved() bool {
	recorded := m.src.Recording != "" && m.last.Unrecorded == ""
	done := m.timeline().Events() > m.savedAt || m.work.busy // a running command will add events
	if w := m.lesson(); w != nil {                           // only work on a task is worth keeping
		solved := slices.ContainsFunc(w.pages, func(p page) bool { return p.solved && p.end > m.savedAt })
		done = done && (solved || !w.over() && w.pages[w.at].Solves != nil && w.changed)
	}
	return m.src.Controller != nil && !recorded && m.src.Save != nil && done
}

// unusedName returns the name of a file. If there already is one, it adds a number: run.rsc, run-1.rsc, run-2.rsc.
func unusedName(name string) string {
	unused, ext := name, filepath.Ext(name)
	for i := 1; i <= 999; i++ {
		if _, err := os.Lstat(unused); err != nil {
			break
		}
		unused = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(name, ext), i, ext)
	}
	return unused
}

// failBusy says that a command is still running. The message ends with the command.
func (m *Model) failBusy() {
	m.fail(fmt.Errorf("%s is still running. Press esc to interrupt it", m.work.job.cmd))
	m.message.busy = true
}
