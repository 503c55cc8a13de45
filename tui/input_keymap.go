package tui

import (
	"raftscope/internal/debugger"
	"raftscope/tui/internal/dialog"
)

// The keys of a run. They work in every pane that has no use for them.
var (
	timeKeys, actKeys, lookKeys keyTable

	rareKeys   keyTable // they have the last page of the help
	joinedKeys keyTable // only in a run that is joined from the recordings of real servers
	bugKeys    keyTable // only while the cockpit shows a bug
)

const bugMode = "raftscope bug"

// The tables are set by init, because one of their keys opens the help, which lists them.
func init() {
	timeKeys = keyTable{"time", []keyBinding{
		{keys: "s", short: "step", is: moves | steps | stopsClock, ask: stepKey,
			help: "step to the next change. Under load, step the open write. In the past, only the view moves"},
		{keys: "f", short: "finish", is: moves | steps | stopsClock | onSelected | onRequest, ask: finishKey,
			help: "finish the selected row, or else the headline. After X: go to the truncation"},
		{keys: "space", short: "run", is: moves | steps | stopsClock, ask: spaceKey,
			help: "run, or stop. On a slide: continue to the next one"},
		{keys: "R", short: "replay", is: moves | onSelected | seesWrites, ask: playAgainKey,
			help: "play the selected write from its start to its end"},
		{keys: "+ =", is: setsPace, do: handlerWith((*Model).changePace, 1),
			help: "run faster: more steps per second, then real time (1x), faster, max"},
		{keys: "-", is: setsPace, do: handlerWith((*Model).changePace, -1),
			help: "run slower"},
		{keys: "[", short: "back", is: moves | steps, ask: hopIntent(-1),
			help: "go back one step"},
		{keys: "]", short: "next", is: moves | steps, ask: hopIntent(1),
			help: "go forward one step, up to the present"},
		{keys: "{", is: moves | seesWrites, ask: earlierKey,
			help: "open the previous write or read at its start, or go to the previous slide"},
		{keys: "}", is: moves | seesWrites, ask: laterKey,
			help: "open the next write or read at its start, or go to the next slide. In a lesson, it skips a question or a task"},
		{keys: "e", short: "event", is: moves | stopsClock, ask: notableKey,
			help: "open the next event that matters: a new leader, a rejection, a truncation, an installed snapshot, an error, a crash, or slow writes in a long run. At the present, run until then"},
		{keys: "E", is: moves, do: handlerWith((*Model).toNotable, -1),
			help: "open the previous event that matters"},
		{keys: "M", is: moves, do: promptHandler("note "),
			help: "put a note on this moment and page. :notes lists, edits and deletes them"},
		{keys: "home", is: moves, do: handlerWith((*Model).stepTo, debugger.Moment{}),
			help: "go to the beginning of the run"},
		{keys: "end", short: "present", is: moves, do: handlerWith((*Model).stepTo, debugger.Moment{End: true}),
			help: "return to the present, or go to the end of the recording"},
	}}
}

func init() {
	actKeys = keyTable{"cluster", []keyBinding{
		{keys: "w", short: "write", is: acts, do: writeKey,
			help: "write. Enter alone writes x = 1, then x = 2, and so on"},
		{keys: "L", short: "load", is: acts, do: menuHandler(loadKey),
			help: "start, change or stop a steady load of writes, and run in real time"},
		{keys: "x", short: "faults", is: acts | onRequest, do: menuHandler(faultsKey),
			help: "cause a fault on the selected node, message, disk write or request"},
		{keys: "X", short: "truncate", is: acts, ask: truncateKey,
			help: "lose this write, or new entries, by a truncation: before the ok, or after it"},
		{keys: "H", short: "hold", is: usesCluster | onRequest, ask: holdKey,
			help: "hold the selected operation, or release it"},
		{keys: "b", is: usesCluster | onSelected | onRequest, notOnWall: errWallBreak, do: func(m *Model) { m.prompt(breakLike(m.scene.Machine())) },
			help: "set a breakpoint on operations like the selected one"},
		{keys: "B", is: usesCluster, notOnWall: errWallBreak, do: func(m *Model) { m.display.dialogs.open(dialog.NewBreakpointList(m.scene.Breaks)) },
			help: "list the breakpoints, to switch, delete or add them"},
		{keys: "u", short: "undo", is: usesCluster, notOnWall: errWallUndo, ask: undoKey,
			help: "undo the last command that changed the cluster. What followed stays as a branch"},
		{keys: "U", short: "redo", is: usesCluster, notOnWall: errWallUndo, do: handlerWith((*Model).redo, nothing),
			help: "redo it"},
		{keys: "|", short: "branches", is: usesCluster, notOnWall: errWallUndo, do: (*Model).listBranches,
			help: "list the branches, to switch, compare or drop them. Acting in the past starts one"},
		{keys: ":", short: "command", do: promptHandler(""),
			help: "type any command, with completion"},
	}}
}

func init() {
	lookKeys = keyTable{"view", []keyBinding{
		{keys: "1", is: looks | needsNoRun, do: treeKey,
			help: "show the tree: what happened to a request, and how long it took. Under load, press it again for the live view"},
		{keys: "2", is: looks | needsNoRun, do: viewHandler(viewLogs),
			help: "show the logs"},
		{keys: "3", is: looks | needsNoRun, do: viewHandler(viewMessages),
			help: "show the messages"},
		{keys: "4", is: looks | needsNoRun, do: viewHandler(viewTime),
			help: "show where the time of the writes went"},
		{keys: "5", is: looks | needsNoRun, do: viewHandler(viewEvents),
			help: "show all events"},
		{keys: "6", short: "line at fault", is: looks, do: viewHandler(viewSource),
			help: "show raft's source, stacks and variables for what is selected"},
		{keys: "tab", short: "next pane", is: looks, do: focusHandler(1),
			help: "move the cursor to the nodes, then down through the other panes"},
		{keys: "shift+tab", is: looks, do: focusHandler(-1),
			help: "the same, in the other direction"},
		{keys: "backspace", short: "up", is: looks, do: (*Model).back,
			help: "take back the last opening or jump. In the end, go to the live view, the lists, or a recording's outcome"},
		{keys: "O", short: "outcome", do: recapKey,
			help: "show the run's outcome, and list what happened. There, space plays from the start"},
		{keys: "p", is: looks, do: parentKey,
			help: "go up the path above the tree, and then list all requests, elections, truncations and so on"},
		{keys: "d", short: "disk", is: looks, ask: diskKey,
			help: "list a node's disk operations"},
		{keys: "i", short: "inspect", is: looks | onSelected, ask: inspectKey,
			help: "move the cursor to the fields of what is selected, or back"},
		{keys: "/", short: "search", do: (*Model).openSearch,
			help: "search for a key, an event, words, or a condition like node:n2"},
		{keys: "n", do: handlerWith((*Model).nextHit, 1),
			help: "go to the next hit"},
		{keys: "N", do: handlerWith((*Model).nextHit, -1),
			help: "go to the previous hit"},
		{keys: "y", do: copyKey,
			help: "copy the selection as text"},
		{keys: "? f1", short: "help", is: needsNoRun, do: handlerWith((*Model).help, ""),
			help: "explain keys, symbols and words"},
		{keys: "esc", do: closeKey,
			help: "close a dialog, stop what is running, or end a search. Otherwise like backspace"},
		{keys: "q", short: "quit", is: needsNoRun | ends, do: (*Model).quit,
			help: "quit. Asks first if the run is not saved"},
		{keys: "ctrl+c", is: ends, do: interruptKey,
			help: "stop what is running. If nothing is, quit"},
		{keys: "ctrl+z", is: looks | needsNoRun, do: suspendKey,
			help: "suspend raftscope. Type fg to return"},
	}}
}

func init() {
	rareKeys = keyTable{dialog.RareKeys, []keyBinding{
		{keys: "S >", is: moves | steps | stopsClock | onSelected | onRequest, do: seekHandler(debugger.Cursor.StepSelected),
			help: "run until what is selected changes its state"},
		{keys: "<", is: moves | onSelected, do: (*Model).selectedChanged,
			help: "go back to the last change of what is selected"},
		{keys: "t", is: moves, do: promptHandler("goto "),
			help: "go to a time (1.5s, on real servers 16:39:53) or an event (412)"},
		{keys: ")", is: moves, do: handlerWith((*Model).nextNote, 1),
			help: "go to the next note"},
		{keys: "(", is: moves, do: handlerWith((*Model).nextNote, -1),
			help: "go to the previous note"},
		{keys: "r", short: "again", is: usesCluster, notOnWall: errWallUndo, do: (*Model).restartPage,
			help: "in a scenario or a lesson: start the slide again, as a new branch"},
		{keys: "m", is: usesCluster | onSelected, notOnWall: errWallOnce, do: markKey,
			help: "mark what you see as expected, for :save story.txt"},
		{keys: "v", is: acts, do: menuHandler(variablesKey),
			help: "set one of raft's variables, on the node that is selected or in view 6"},
		{keys: "P", is: looks, do: presentKey,
			help: "present to a class: draw the logs of a scenario's slides side by side, or else show every timer. Your notes become slides. Or stop that"},
		{keys: "K", is: looks, do: func(m *Model) { m.showNames(!m.scene.Names) },
			help: "show the names to type, like append#94, or words again"},
		{keys: "z", short: "zoom in", is: looks, ask: zoomKey,
			help: "on a period or a row of the outcome: zoom in on its time. Elsewhere: show only the subject, or everything again"},
		{keys: "W", short: "words", is: needsNoRun, do: handlerWith((*Model).help, dialog.WordsPage),
			help: "explain raft's words: term, quorum, commit index and so on"},
	}}
	joinedKeys = keyTable{"real servers", []keyBinding{
		{keys: "c", short: "clocks", is: looks, do: func(m *Model) { m.display.showClocks() },
			help: "show the servers' files and clocks, what is missing, and the marks"},
	}}
	bugKeys = keyTable{bugMode, []keyBinding{
		{keys: "a", short: "what to do", ask: adviceKey,
			help: "say what causes the bug, and how to notice, repair and avoid it"},
		{keys: "!", short: "to the bug", do: (*Model).showBug,
			help: "return to one step before the damage"},
	}}
}
