package tui

import (
	"context"
	"errors"
	"fmt"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/history"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/walk"
)

func readField(r *grammar.Reader) changeTarget {
	return changeTarget{node: r.Node(), field: replay.NodeField(r.Field())}
}

func readTopic(r *grammar.Reader) string { return prompt.ReadTopic(r, cockpitVerbs().syntax()) }

func readList(r *grammar.Reader) grammar.Command {
	return verbCall{r.At, lookVerbs.named("view"), "view source", int(viewSource)}
}

func readBacktrace(r *grammar.Reader) grammar.Command {
	if prompt.LacksArgument(r) {
		return readList(r)
	}
	return grammar.Print{Pos: r.At, What: grammar.PrintStack, Machine: r.Machine()}
}

func runBackCommand(m *Model, until cond.Cond, then restOfLine) {
	m.travel(m.cursor().Rewind(until), then)
}

func reverseContinueCommand(m *Model, then restOfLine) {
	m.travel(m.dbg.ReverseContinue(), then)
}

func changedCommand(m *Model, field changeTarget, then restOfLine) {
	if m.goToChange(field) {
		m.whenLoaded(then)
	}
}

func undoCommand(m *Model, c grammar.Command, then restOfLine) {
	m.undo(c.(grammar.Undo).N, then)
}

func branchesCommand(m *Model, then restOfLine) {
	m.listBranches()
	then()
}

func diffCommand(m *Model, number int, then restOfLine) {
	pair := func() (debugger.Comparison, error) { return m.dbg.Compare(number) }
	m.whenRead(func() { m.compare(pair, then) }, m.dbg.Compared(number))
}

// onMachine is the action that shows a machine. If that is born later, it goes to when the machine had ended.
func onMachine(show func(*Model, sm.ID)) verbAction {
	return actionWithArgs((*grammar.Reader).Machine, func(m *Model, which cond.Ref, then restOfLine) {
		w := m.scene.View.Find(which)
		isOldEntry := which.Form == cond.EntryAt && w.Known() && w.BornEvent() < m.dbg.Window().Part().FirstEvent()
		if m.currentBranch().Whole().Long() && (!w.Known() || isOldEntry) { // of an old entry, another copy may be meant
			m.travel(m.cursor().ToMachine(which, func(id sm.ID) { show(m, id) }), then)
			return
		}
		if !w.Known() {
			if w = m.currentBranch().Run().View().Find(which); !w.Known() {
				m.message.fail(debugger.NoMachine(which))
				return
			}
			m.jump(debugger.Ended(m.currentBranch().Run(), w.Machine))
			m.updateScene()
		}
		show(m, w.ID())
		m.whenLoaded(then)
	})
}

func selectMachine(m *Model, id sm.ID) {
	m.scene.Choose(pane.Select{Machine: id})
	m.display.showSelected()
}

func paceCommand(m *Model, speed prompt.Pace) {
	m.playback.set(speed)
	m.message.say("pace: " + m.playback.describeSpeed())
}

func themeCommand(m *Model, name prompt.ThemeName) {
	m.display.chooseTheme(string(name))
	m.settings.remember("theme " + string(name))
}

func recoverCommand(m *Model, keep []string) {
	m.showView(viewLogs)
	m.display.files.view.Recover(keep)
}

func saveCommand(m *Model, c debugger.SaveRequest, then restOfLine) {
	story := promptVerb{is: usesCluster, notOnWall: errWallOnce} // a scenario must be able to repeat the run
	if c.IsScenario() && m.message.fail(story.refusal(m.currentBranch(), true)) {
		return
	}
	m.save(c, then)
}

func clusterCommand(m *Model, c grammar.Cluster, _ replay.View, _ restOfLine) {
	m.message.fail(errors.New("cluster: this cluster is already running. " + c.Instead(m.dbg.CanFork(m.currentBranch().End()) == nil)))
}

func printCommand(m *Model, c grammar.Print, at replay.View, then restOfLine) {
	if c.What == grammar.PrintView {
		m.printView(c, m.currentBranch().Moment(), walk.PageEnd{Events: m.scene.End.Events(), Clock: m.scene.End.Now()}, then)
		return
	}
	m.print(c, at, false, func(text string) {
		m.display.dialogs.showText(c.String(), text)
		then()
	})
}

func bookmarkCommand(m *Model, c grammar.Note, at replay.View, then restOfLine) {
	note, err := m.addNote(c.Text, at)
	if m.message.fail(err) {
		return
	}
	m.message.say("noted at " + note.Clock(m.currentBranch().Run()) + ". ( and ) go to notes, :notes lists them, P presents them")
	then()
}

// expectCommand says whether a condition holds. If so, it becomes a mark.
func expectCommand(m *Model, c grammar.Expect, at replay.View, then restOfLine) {
	var holds bool
	var saw string
	check := func(ctx context.Context) error {
		with, err := window.ForCondition(ctx, at, window.NamedIn(c.Cond)...)
		if err == nil {
			holds, saw, err = history.Expect(ctx, with, c.Cond)
		}
		return err
	}
	b := m.currentBranch()
	answer := func() {
		if !holds {
			m.message.fail(fmt.Errorf("%s: no, %s", c, saw))
			return
		}
		if !b.Run().WallClock() { // else no scenario can keep it
			b.Expect(c.Cond, at)
			saw += ". :save story.txt keeps this"
		}
		m.message.say(fmt.Sprintf("%s: yes, %s", c, saw))
		then()
	}
	if m.currentBranch().Whole().Long() { // it may have to read all of the run
		m.awaitRead(check, answer)
	} else if !m.message.fail(check(m.ctx)) {
		answer()
	}
}
