package tui

import (
	"cmp"
	"slices"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/walk"
)

// The commands of the prompt. Synonyms like "q" or "go back to" are in package synonym, which also reads them in a sentence.
var (
	timeVerbs, lookVerbs, otherVerbs verbTable

	// languageVerbs has rows for those commands of scenarios that are special in the cockpit. The grammar reads and explains them.
	languageVerbs verbTable
)

// cockpitVerbs returns the cockpit's own commands, the most useful ones first.
func cockpitVerbs() verbTable { return slices.Concat(timeVerbs, lookVerbs, otherVerbs) }

// The tables are set by init, because one of their commands opens the help, which lists them.
func init() {
	timeVerbs = verbTable{
		{name: "goto", args: "TIME | +TIME | -TIME | event N | home | end", is: moves,
			do:   actionWithArgs(prompt.ReadPlace, gotoCommand),
			help: "go to a moment of the run"},
		{name: "find", args: "CONDITION | TEXT", label: cond.TextLabel, is: moves,
			do:   actionWithArgs(prompt.ReadSearch, (*Model).search),
			help: "go to the next hit of a condition, a key, an event like truncation, a row of the outcome, or other text"},
		{name: grammar.RunBackVerb, args: "until CONDITION", is: moves | usesCluster,
			do:   actionWithArgs(prompt.ReadUntil, runBackCommand),
			help: "go back to when a condition last became true"},
		{name: "reverse-continue", is: moves,
			do:   actionWithoutArgs(reverseContinueCommand),
			help: "go back to the previous hit of a breakpoint, or else to the beginning. rc and rewind do the same"},
		{name: "changed", args: "NODE role | term | vote | leader | last | commit | applied | snapshot", is: moves | usesCluster,
			do:   actionWithArgs(readField, changedCommand),
			help: "go back to the last change of a node's field. The key < goes to the change before that"},
		{name: "filter", args: "[CONDITION | TEXT]", label: cond.TextLabel,
			do:   settingAction(prompt.ReadFilter, (*Model).setFilter),
			help: "list only operations and events that match a condition or a text. Without one, list all"},
		{name: "undo", args: "[N]", is: moves | usesCluster, notOnWall: errWallUndo,
			do:   actionWithArgs(grammar.ReadUndo, undoCommand),
			help: "go back to before the last command that changed the cluster, or the last N. What followed stays as a branch"},
		{name: "redo", is: moves | usesCluster, notOnWall: errWallUndo,
			do:   actionWithoutArgs((*Model).redo),
			help: "restore what was undone"},
		{name: "branches", notOnWall: errWallUndo,
			do:   actionWithoutArgs(branchesCommand),
			help: "list the branches"},
		{name: "branch", args: "N [drop]", is: moves | usesCluster, notOnWall: errWallUndo,
			do:   actionWithArgs(prompt.ReadBranch, branchCommand),
			help: "go to a branch, or drop it"},
		{name: "diff", args: "[N]", is: inBackground | usesCluster, notOnWall: errWallUndo,
			do:   actionWithArgs(prompt.ReadDiff, diffCommand),
			help: "compare this branch with its parent, or with branch N"},
		{name: grammar.WithVerb, args: "NAME=VALUE ...", is: moves | usesCluster, notOnWall: errWallOnce,
			do:   actionWithArgs((*grammar.Reader).ClusterOptions, (*Model).repeatWith),
			help: "re-execute this run with other options of the cluster, as a new branch, and compare the two"},
		{name: "notes", args: "[N [delete | edit TEXT]]", is: moves,
			do:   actionWithArgs(prompt.ReadNotes, notesCommand),
			help: "list the notes, or go to one, delete it or edit it"},
	}
}

func init() {
	lookVerbs = verbTable{
		{name: "view", args: "N | tree | logs | messages | time | events | source",
			do:   settingAction(prompt.ReadView, func(m *Model, number int) { m.showView(viewNumber(number)) }),
			help: "show another view"},
		{name: "list",
			alias: readList,
			help:  "show the source of what is selected"},
		{name: "bt", args: "[OPERATION]",
			alias: readBacktrace,
			help:  "show the stack of what is selected, or print an operation's"},
		{name: "goroutines", args: "[NODE]", is: usesCluster,
			alias: prompt.ReadGoroutines,
			help:  "print the goroutines of a node. The default is the one in the source view, or else the leader"},
		{name: "root", args: "OPERATION",
			do:   onMachine((*Model).openSubject),
			help: "make an operation the subject"},
		{name: "select", args: "OPERATION",
			do:   onMachine(selectMachine),
			help: "select an operation"},
		{name: "why", args: "[QUESTION]",
			do:   settingAction(prompt.ReadQuestion, whyCommand),
			help: "explain what is on the screen. Or ask, as in: why is it slow, why no leader, why did n1 win, why who can win, why did it fail"},
		{name: "zoom", args: "[FROM TO | all]",
			do:   actionWithArgs(prompt.ReadZoom, zoomCommand),
			help: "limit the timeline, the outcome, view 4 and the lists to a time range. Without one, show only the subject, or everything again"},
		{name: "pace", args: "N | FACTORx | max",
			do:   settingAction(prompt.ReadPace, paceCommand),
			help: "run at up to N steps per second, or at a factor of real time, like 1x or 0.01x"},
		{name: "theme", args: "auto | dark | light | none", is: needsNoRun,
			do:   settingAction(prompt.ReadTheme, themeCommand),
			help: "change the colors"},
		{name: "labels", args: "words | names",
			do:   settingAction(prompt.ReadLabels, func(m *Model, names prompt.LabelSetting) { m.showNames(bool(names)) }),
			help: "how the tree names operations: in words, or like append#94"},
	}
}

func init() {
	otherVerbs = verbTable{
		{name: "draw", args: "[FILE] [tree | messages | logs] [force]", is: inBackground,
			do:   actionWithArgs(prompt.ReadDrawing, drawCommand),
			help: "draw the current view, or another one, as SVG or PNG. In views without a picture, draw the tree. force replaces an existing file"},
		{name: "save", args: "FILE [all] [force]", is: inBackground,
			do:   actionWithArgs(prompt.ReadSave, saveCommand),
			help: "save the run with its branches, notes and breakpoints, or this branch as a scenario if FILE ends in .txt. all gives each branch its own file. force replaces an existing file, with a backup if work would be lost"},
		{name: "report", args: "[FILE] [force]", is: inBackground,
			do:   actionWithArgs(prompt.ReadReport, reportCommand),
			help: "write a Markdown page about the run's worst problem and your notes, with pictures. force replaces existing files"},
		{name: "share", is: inBackground | usesCluster, notOnWall: errWallOnce,
			do:   actionWithoutArgs(shareCommand),
			help: "show and copy one line that opens this moment on another computer"},
		{name: "debug", is: inBackground | usesCluster, notOnWall: errWallOnce,
			do:   actionWithoutArgs(debugCommand),
			help: "open Delve at the line of raft that last moved the selected operation"},
		{name: "again", is: needsPages | usesCluster,
			do:   finalAction((*Model).restartPage),
			help: "in a scenario or a lesson: start the slide again"},
		{name: "solution", is: needsPages | usesCluster,
			do:   finalAction(handlerWith((*Model).solve, walk.SolveStepwise)),
			help: "in a lesson: run the solution of the task, command by command"},
		{name: "help", args: "[KEYS | paper | COMMAND]", is: needsNoRun,
			do:   settingAction(readTopic, func(m *Model, about string) { m.help(cmp.Or(about, dialog.CommandsPage)) }),
			help: "explain the keys, a command, or where hashicorp/raft differs from the Raft paper"},
		{name: "quit", is: needsNoRun,
			do:   finalAction((*Model).quit),
			help: "quit"},
	}
	languageVerbs = verbTable{
		{name: "cluster", is: unlisted | usesCluster, do: localAction(clusterCommand)},
		{name: "print", is: inBackground | usesCluster, do: localAction(printCommand)},
		{name: "expect", is: inBackground | usesCluster, do: localAction(expectCommand)},

		// These also work on server logs. Conditions like "leader" are about the whole cluster, so they would never hold there.
		{name: "step", is: stopsClock, notOnWall: grammar.NotOnWallClock(grammar.Step{})},
		{name: "advance"},
		{name: "note"},
	}
}

// bookmarkVerb is the command note at the prompt. In a scenario, that command is an event.
var bookmarkVerb = &promptVerb{do: localAction(bookmarkCommand)}

// recoverVerb is the command recover for the files of some servers. It replaces that of the language.
func recoverVerb(servers []words.Choice) *promptVerb {
	return &promptVerb{name: "recover", args: "[SERVER...]", is: needsNoRun,
		do:   settingAction(func(r *grammar.Reader) []string { return prompt.ReadServers(r, servers) }, recoverCommand),
		help: "show what a recovery from a lost quorum does if you keep these servers"}
}
