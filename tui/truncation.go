package tui

import (
	"context"
	"strings"

	"raftscope/engine/truncation"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// The cluster carries out a truncation by itself. The cockpit only injects it, and lets s and f follow it.

// truncateKey opens the menu of truncations. Its plans are for one moment, so earlier commands run first. While a truncation is in
// progress, the menu only says that this must finish first.
func truncateKey(m *Model) keyIntent {
	if m.queue.slow() {
		return keyIntent{refuses: true, do: m.sayBusy}
	}

	in := keyIntent{refuses: m.display.truncation.BlocksAnother() || m.hasNothingToLose(), do: m.offerTruncations}
	if m.queue.busy && m.currentBranch().AtPresent() && !m.runsInRealTime() {
		in.do = func() { m.runJob(queuedJob{idle: func() { m.whenLoaded(m.offerTruncations) }, holdsKeys: true}) }
	}
	return in
}

// hasNothingToLose reports whether the menu would have no write to offer, and no node that can lose new entries. While the clock runs,
// a plan for each frame would cost too much.
func (m *Model) hasNothingToLose() bool {
	stake, hasStake := dialog.LossTargetAt(&m.scene)
	isGone := stake.Fate == replay.FateNeverStored || replay.Outcome{Fate: stake.Fate}.IsGone()
	hasWrite := hasStake && !isGone || dialog.AcknowledgedAt(&m.scene).Known()
	if hasWrite || m.timePasses() || m.queue.busy {
		return false
	}
	return !m.branch().canLoseNew.of(m.scene.View, dialog.CanLoseNewEntries)
}

// offerTruncations opens the menu. It first finds the earlier moments at which the selected write could be lost.
func (m *Model) offerTruncations() {
	v := m.scene.View
	offer := dialog.TruncationOptions{Running: m.runsInRealTime()}
	open := menuHandler(func(m *Model) *dialog.Menu {
		if offer.Sent.Write.Known() && offer.Sent.Err == nil {
			offer.Sent.Err = m.dbg.CanFork(offer.Sent.At)
		}
		return dialog.TruncationMenu(&m.scene, offer)
	})

	stake, hasStake := dialog.LossTargetAt(&m.scene)
	needsRewind := hasStake && !offer.Running && stake.NeedsRewind(v)
	acknowledged := dialog.AcknowledgedAt(&m.scene)
	needsSending := acknowledged.Known() && !offer.Running
	if !needsRewind && !needsSending {
		open(m)
		return
	}

	search := func(ctx context.Context) debugger.Seek {
		if needsRewind {
			offer.Chance, offer.NoChance = truncation.LastChance(ctx, v, stake.Entry)
		}
		if needsSending {
			offer.Sent = sendingOf(ctx, v, acknowledged)
		}
		return debugger.Seek{Then: func() { open(m) }}
	}
	if m.currentBranch().Whole().Long() {
		m.runSeek(debugger.Seek{Far: search})
		return
	}
	search(m.ctx).Then()
}

// runsInRealTime reports whether the cluster keeps running while the user chooses a truncation.
func (m *Model) runsInRealTime() bool {
	isPaced := m.playback.on && m.playback.live && m.playback.rate() == 0 && !m.playback.slowMotion()
	return isPaced || m.currentBranch().OnWallClock()
}

// holdsPace reports whether a slow run waits for the user's choice. The write would be safe a few steps later.
func (m *Model) holdsPace() bool {
	menu, ok := m.display.dialogs.top().(*dialog.Menu)
	return ok && menu.ForOneMoment
}

// chooseTruncation injects what the user has chosen in the menu. It keeps the pace and the view.
func (m *Model) chooseTruncation(a pane.InjectTruncation) {
	if a.Sent.Timeline() != nil {
		m.loseSentWrite(a)
		return
	}
	if a.Goal.Acknowledged != "" {
		m.whenLoaded(func() { m.actAtCursor(func() { m.loseNewWrites(a) }) })
		return
	}

	switch {
	case a.Subject == 0:
	case m.display.view == viewTree:
		m.openSubject(a.Subject)
	default:
		m.display.pick(a.Subject)
	}
	if a.Back > 0 {
		m.moveTo(debugger.Moment{Events: a.Back})
		m.updateScene()
	}

	m.whenLoaded(func() {
		m.actAtCursor(func() { m.inject(a.Goal, func(debugger.CommandResult) {}) })
	})
}

// inject injects the faults of a truncation, and calls then. A write that it makes becomes the subject, unless there is load.
func (m *Model) inject(goal grammar.Truncate, then func(debugger.CommandResult)) {
	const few = 9 // so many lost writes get a row each
	hasRows := goal.Entries > 1 && goal.Entries <= few
	goal.Distinct = goal.Distinct || hasRows
	goal.NoWait = true

	m.runCommand(goal, queuedJob{holdsKeys: true, after: func(r debugger.CommandResult) {
		m.subjects().stopAwaiting() // the election is only a means
		p := m.display.truncation
		if write := m.currentBranch().Run().NextWrite(p.Event, 1); write != nil && p.InProgress() && !p.Loaded && r.Hit == nil {
			m.openCreated(write.ID())
		}
		then(r)
	}})
}

// truncate carries out the command of a line, shows what it has removed, and calls then.
func (m *Model) truncate(goal grammar.Truncate, then restOfLine) {
	switch {
	case m.walk().Busy(): // a page must do the same as a run of its scenario
		m.runCommand(goal, queuedJob{after: func(r debugger.CommandResult) {
			v := m.scene.End
			if op := v.Newest(catalog.Truncate, goal.Node); facts.IsIn(op, catalog.Done) && facts.LastMove(op) >= r.From {
				m.showRemoval(facts.CauseAs(v, op, catalog.TruncatesBy))
			}
			then()
		}})
	case goal.NoWait:
		warning := truncation.Warning(m.scene.View)
		m.inject(goal, func(debugger.CommandResult) {
			m.message.say(warning)
			then()
		})
	default:
		m.playback.stop()
		m.inject(goal, func(r debugger.CommandResult) {
			if r.Hit != nil || m.queue.stopped {
				then()
				return
			}
			m.awaitTruncation(then)
		})
	}
}

// finishesTruncation reports whether f means a truncation, and not a selected message or disk operation in flight.
func (m *Model) finishesTruncation() bool {
	selected := m.scene.Machine()
	isOperation := facts.IsOpen(selected) && (facts.IsDisk(selected) || facts.IsMessage(selected))
	return m.display.truncation.InProgress() && !isOperation
}

// keysAwaitRemoval reports whether keys wait for the end of the truncation in progress, which moves the cursor to the removal.
// That takes a moment, except under load, on the wall clock and after a slow command. Then the user may look around meanwhile.
func (m *Model) keysAwaitRemoval() bool {
	return !m.display.truncation.Loaded && !m.currentBranch().OnWallClock() && !m.queue.slow()
}

// awaitTruncation runs the cluster to the end of the truncation in progress, and calls then. The lost write becomes the subject.
func (m *Model) awaitTruncation(then restOfLine) {
	p, _ := m.branch().stops.Truncations.At(m.scene.End)
	script := p.Finish(m.scene.End)
	first := script(m.scene.End)
	if first == nil {
		then()
		return
	}

	m.runJob(queuedJob{Command: first, More: script, late: debugger.LateTruncation, holdsKeys: m.keysAwaitRemoval(), after: func(r debugger.CommandResult) {
		switch p := m.display.truncation; {
		case r.Hit != nil || !m.currentBranch().Moment().End:
		case m.display.subjectIsRemoved():
			m.selectRemoval()
		case p.Call == 0 || p.Loaded: // no single write has the story
			m.openWithHistory(func() { m.showRemoval(m.scene.View.Machine(p.Removal.Request)) })
		default:
			m.openWithHistory(func() { m.openSubject(p.Call) })
			m.selectRemoval()
		}
		then()
	}})
}

// selectRemoval moves the cursor from a lost write to its truncation.
func (m *Model) selectRemoval() {
	p, s := m.display.truncation, &m.scene
	if m.display.subjectIsRemoved() && s.Selected == s.Subject {
		s.Choose(pane.Select{Machine: p.Removal.Operation})
	}
}

// showRemoval makes the request that has removed entries the subject. It may be the zero view.
func (m *Model) showRemoval(request replay.MachineView) {
	if request.Known() {
		m.openSubject(request.ID())
		m.display.pick(request.ID())
	}
}

// showPlan shows the plan that a command has recorded from an event on. The narration leaves plans out.
func (m *Model) showPlan(c grammar.Truncate, from int) {
	for i, e := range window.LoadedBackward(m.scene.End) {
		if i < from {
			return
		}
		plan, ok := catalog.ParsePlan(e.Text)
		if !ok || e.Type != sm.Note {
			continue
		}

		text := strings.Join(plan.Lines, "\n")
		if plan.Depends {
			text += "\n\nThe rest is planned once these commands have run."
		}
		if warning := truncation.Warning(m.scene.End); warning != "" {
			text += "\n\n" + warning
		}

		if w := m.walk(); w.Busy() { // a dialog would hide the page's text, and take its keys
			w.Planned(c, text)
			return
		}
		m.display.dialogs.showText(c.String(), text)
		return
	}
}
