package tui

import "raftscope/tui/internal/keys"

// Verbs of the cockpit. Their keys work in every pane.
const (
	verbStep        keys.Verb = "step"
	verbStepThis    keys.Verb = "step this"
	verbFinish      keys.Verb = "finish"
	verbRun         keys.Verb = "run"
	verbFaster      keys.Verb = "faster"
	verbSlower      keys.Verb = "slower"
	verbBack        keys.Verb = "back"
	verbForward     keys.Verb = "forward"
	verbEarlier     keys.Verb = "earlier"
	verbLater       keys.Verb = "later"
	verbNotable     keys.Verb = "notable"
	verbNotableBack keys.Verb = "previous notable"
	verbChanged     keys.Verb = "changed"
	verbGoTo        keys.Verb = "go to"
	verbHome        keys.Verb = "home"
	verbEnd         keys.Verb = "end"
	verbWrite       keys.Verb = "write"
	verbLoad        keys.Verb = "load"
	verbFaults      keys.Verb = "faults"
	verbTruncate    keys.Verb = "truncate"
	verbHold        keys.Verb = "hold"
	verbBreak       keys.Verb = "break"
	verbBreaks      keys.Verb = "breakpoints"
	verbUndo        keys.Verb = "undo"
	verbRedo        keys.Verb = "redo"
	verbBranches    keys.Verb = "branches"
	verbMark        keys.Verb = "mark"
	verbPrompt      keys.Verb = "prompt"
	verbSearch      keys.Verb = "search"
	verbNext        keys.Verb = "next"
	verbPrevious    keys.Verb = "previous"
	verbLeave       keys.Verb = "leave"
	verbFocus       keys.Verb = "focus"
	verbFocusBack   keys.Verb = "focus back"
	verbZoom        keys.Verb = "zoom"
	verbPresent     keys.Verb = "present"
	verbExplain     keys.Verb = "explain"
	verbLabels      keys.Verb = "labels"
	verbTree        keys.Verb = "view 1"
	verbLogs        keys.Verb = "view 2"
	verbMessages    keys.Verb = "view 3"
	verbTime        keys.Verb = "view 4"
	verbEvents      keys.Verb = "view 5"
	verbSource      keys.Verb = "view 6"
	verbCopy        keys.Verb = "copy"
	verbHelp        keys.Verb = "help"
	verbWords       keys.Verb = "words"
	verbAgain       keys.Verb = "again"
	verbSolution    keys.Verb = "solution"
	verbNextLesson  keys.Verb = "next lesson"
	verbClose       keys.Verb = "close"
	verbQuit        keys.Verb = "quit"
	verbInterrupt   keys.Verb = "interrupt"
	verbSuspend     keys.Verb = "suspend"
)

// Verbs for notes.
const (
	verbNote         keys.Verb = "note"
	verbNextNote     keys.Verb = "next note"
	verbPreviousNote keys.Verb = "previous note"
)

// timeKeys run the cluster, or move through the past.
var timeKeys = keys.Map{Name: "time", Bindings: []keys.Binding{
	{Verb: verbStep, Keys: []string{"s"}, Short: "step", Help: "step to the next change. In the past, only the view moves"},
	{Verb: verbStepThis, Keys: []string{"S", ">"}, Help: "run until what is selected changes its state"},
	{Verb: verbFinish, Keys: []string{"f"}, Short: "finish", Help: "run until what is selected has finished. After X: go straight to the truncation"},
	{Verb: verbRun, Keys: []string{"space"}, Short: "run", Help: "run, or stop. In a scenario: continue to the next page"},
	{Verb: verbFaster, Keys: []string{"+", "="}, Help: "run faster: more steps per second, then slow motion, real time (1x), faster, max"},
	{Verb: verbSlower, Keys: []string{"-"}, Help: "run slower"},
	{Verb: verbBack, Keys: []string{"["}, Short: "back", Help: "go back one step"},
	{Verb: verbForward, Keys: []string{"]"}, Short: "forward", Help: "go forward one step, up to the present"},
	{Verb: verbEarlier, Keys: []string{"{"}, Help: "go to the previous write or read, or to the previous page of a scenario"},
	{Verb: verbLater, Keys: []string{"}"}, Help: "go to the next write or read, or to the next page of a scenario. In a lesson, it skips a question or a task"},
	{Verb: verbNotable, Keys: []string{"e"}, Short: "next event that matters", Help: "go to the next event that matters: a new leader, a rejection, a truncation, an installed snapshot, an error, a crash, or slow writes in a long run. At the present, run until then"},
	{Verb: verbNotableBack, Keys: []string{"E"}, Help: "go to the previous event that matters"},
	{Verb: verbChanged, Keys: []string{"<"}, Short: "last change", Help: "go back to the last change of what is selected"},
	{Verb: verbGoTo, Keys: []string{"t"}, Help: "go to a time (1.5s, on real servers 16:39:53) or an event (412)"},
	{Verb: verbNote, Keys: []string{"M"}, Help: "put a note on this moment. :notes lists, edits and deletes them"},
	{Verb: verbNextNote, Keys: []string{")"}, Help: "go to the next note"},
	{Verb: verbPreviousNote, Keys: []string{"("}, Help: "go to the previous note"},
	{Verb: verbHome, Keys: []string{"home"}, Help: "go to the beginning of the run"},
	{Verb: verbEnd, Keys: []string{"end"}, Short: "present", Help: "return to the present, or go to the end of the recording"},
}}

// actKeys change the cluster. In the past, they start a branch.
var actKeys = keys.Map{Name: "cluster", Bindings: []keys.Binding{
	{Verb: verbWrite, Keys: []string{"w"}, Short: "write", Help: "write. Enter alone writes x = 1, then x = 2, and so on"},
	{Verb: verbLoad, Keys: []string{"L"}, Short: "load", Help: "start, change or stop a steady load of writes, and run in real time"},
	{Verb: verbFaults, Keys: []string{"x"}, Short: "faults", Help: "cause a fault on the selected node, message, disk write or request"},
	{Verb: verbHold, Keys: []string{"H"}, Short: "hold", Help: "hold the selected operation, or release it"},
	{Verb: verbTruncate, Keys: []string{"X"}, Short: "truncate", Help: "make the selected node truncate some entries, step by step"},
	{Verb: verbBreak, Keys: []string{"b"}, Help: "set a breakpoint on operations like the selected one"},
	{Verb: verbBreaks, Keys: []string{"B"}, Help: "list the breakpoints, to switch, delete or add them"},
	{Verb: verbUndo, Keys: []string{"u"}, Short: "undo", Help: "undo the last command that changed the cluster. What followed stays as a branch"},
	{Verb: verbRedo, Keys: []string{"U"}, Short: "redo", Help: "redo it"},
	{Verb: verbBranches, Keys: []string{"|"}, Short: "branches", Help: "list the branches, to switch, compare or drop them. Acting in the past starts one"},
	{Verb: verbMark, Keys: []string{"m"}, Help: "mark what you see as expected, for :save story.txt"},
	{Verb: verbAgain, Keys: []string{"r"}, Short: "page again", Help: "in a scenario or a lesson: start the page again, as a new branch"},
	{Verb: verbPrompt, Keys: []string{":"}, Short: "command", Help: "type any command, with completion"},
}}

// lookKeys change the view.
var lookKeys = keys.Map{Name: "view", Bindings: []keys.Binding{
	{Verb: verbTree, Keys: []string{"1"}, Help: "show the tree: what happened to a request, and how long it took"},
	{Verb: verbLogs, Keys: []string{"2"}, Help: "show the logs"},
	{Verb: verbMessages, Keys: []string{"3"}, Help: "show the messages"},
	{Verb: verbTime, Keys: []string{"4"}, Help: "show where the time of the writes went"},
	{Verb: verbEvents, Keys: []string{"5"}, Help: "show all events"},
	{Verb: verbSource, Keys: []string{"6"}, Help: "show raft's source, stacks and variables for what is selected"},
	{Verb: verbFocus, Keys: []string{"tab"}, Short: "next pane", Help: "move the cursor to the nodes, then down through the other panes"},
	{Verb: verbFocusBack, Keys: []string{"shift+tab"}, Help: "the same, in the other direction"},
	{Verb: verbLeave, Keys: []string{"backspace"}, Short: "back", Help: "go back to the previous subject. From the first one: list all requests, elections, truncations and so on"},
	{Verb: verbExplain, Keys: []string{"i"}, Short: "inspect", Help: "move the cursor to the fields of what is selected, or back"},
	{Verb: verbLabels, Keys: []string{"K"}, Help: "show the names to type, like append#94, or words again"},
	{Verb: verbZoom, Keys: []string{"z"}, Help: "show only the subject, or everything again"},
	{Verb: verbPresent, Keys: []string{"P"}, Short: "heartbeats", Help: "present to a class: show every timer and its heartbeats, and fewer words. Or stop that"},
	{Verb: verbSearch, Keys: []string{"/"}, Short: "search", Help: "search for words, or for a condition like node:n2"},
	{Verb: verbNext, Keys: []string{"n"}, Help: "go to the next hit"},
	{Verb: verbPrevious, Keys: []string{"N"}, Help: "go to the previous hit"},
	{Verb: verbCopy, Keys: []string{"y"}, Help: "copy the selection as text"},
	{Verb: verbHelp, Keys: []string{"?", "f1"}, Short: "help", Help: "explain keys, signs and words"},
	{Verb: verbWords, Keys: []string{"W"}, Short: "raft's words", Help: "explain raft's words: term, quorum, commit index and so on"},
	{Verb: verbClose, Keys: []string{"esc"}, Help: "close a dialog, stop what is running, end a search, or return to the present"},
	{Verb: verbQuit, Keys: []string{"q"}, Short: "quit", Help: "quit. Asks first if the run is not saved"},
	{Verb: verbInterrupt, Keys: []string{"ctrl+c"}, Help: "stop what is running. If nothing is, quit"},
	{Verb: verbSuspend, Keys: []string{"ctrl+z"}, Help: "suspend raftscope. Type fg to return"},
}}

// globalKeys returns the key maps that work in every pane.
func globalKeys() []*keys.Map { return []*keys.Map{&timeKeys, &actKeys, &lookKeys} }

// globalVerb returns the verb of a key that works in every pane.
func globalVerb(key string) keys.Verb {
	for _, m := range globalKeys() {
		if v := m.Verb(key); v != "" {
			return v
		}
	}
	return ""
}
