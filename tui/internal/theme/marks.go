package theme

// The signs of the screen. Each has one meaning, so that a screen copied as text still says the same.
const (
	Leader    = '★' // leads
	Committed = '┃' // entries before this are committed
	Writing   = '~' // being written to disk
	Cached    = '°' // stored, but not synced
	Conflict  = '!' // conflicts with the leader's entry
	Removed   = '×' // removed from a log
	Done      = '✓' // finished
	Failed    = '✗' // failed: an error, a crash, or a message that was lost
	Refused   = '⊘' // a node answered no
	Resigned  = '↓' // a leader stepped down
	Fault     = '◆' // the user did this: cut, held, frozen, slow
	Slow      = '▲' // writes took much longer than usual
	Now       = '●' // the moment on the screen
	Cursor    = '›' // keys act on this
	LeadsTo   = '›' // the same sign between the steps of a path, where it never begins a row
	Changed   = 'Δ' // the last step changed this variable
	NotYet    = '○' // a write has not got this far
	MovedTo   = '→' // before the state that a machine has just entered
	Unknown   = '?' // server logs or recordings do not show this

	// Bars of time.
	DiskBar = '▆' // a disk at work
	CPUBar  = '▂' // executing or applying
	NextBar = '▁' // still to come
	Waiting = '·' // waiting in a state; also nobody leads
	Shaft   = '─' // a message in flight; also hairlines
	Head    = '▶' // it has arrived
	Back    = '◀' // the head of a message to the left
	Move    = '|' // a machine goes to another state
	Moves   = '»' // several times within one column
	Pause   = '…' // above a band: the axis skips a time without disk work
	Edge    = '│' // the moment on the screen, in the rows below it

	// Election timers.
	TimerBar = '▉' // the time until it fires
	Perhaps  = '░' // the node campaigns somewhere in here
	Contact  = '♥' // the age of the last contact

	Led  = '━' // somebody led; also the line of committed entries
	Fork = '┬' // this branch began here
	Note = '¶' // the user has put a note here

	// Guides of a tree of machines or of branches, and the moves between a machine's states.
	Child   = '└' // the last row that hangs on the one above
	Sibling = '├' // more of them follow
	Guide   = '│'
	Untaken = '▷' // the head of moves that the machine has not made

	// Lanes and arrows of the messages view.
	Lane          = '│' // a follower
	LeaderLane    = '║'
	CandidateLane = '╎'
	DiskLane      = '█' // its disk is at work; also the columns of histograms
	Asks          = '▸' // a client asks
	Answers       = '◂' // a client gets its answer
	DownRight     = '╮' // a message from the left turns down
	DownLeft      = '╭' // a message from the right turns down
	IntoRight     = '╰' // it turns to the right, into its receiver
	IntoLeft      = '╯'
	Crossing      = '┼'
)

// Levels are the heights of a cell in a chart, in eighths. CPUBar is not among them, because in ASCII it does not look low.
var Levels = [...]rune{'▁', '▁', '▃', '▄', '▅', '▆', '▇', '█'}

// Signs of the charts over time.
const (
	Hanging = '▀' // half a cell of a column that hangs down
	Outage  = '▒' // writes wait or fail, and none succeeds
)

// TimerEnds are the last cell of a TimerBar, from one to seven eighths.
var TimerEnds = [...]rune{'▏', '▎', '▍', '▌', '▋', '▊', TimerBar}

// ASCII has the signs for terminals and fonts that only know ASCII. Lines, bars and arrowheads share characters, because their
// shape says what they are. Every other sign has a character of its own.
var ASCII = map[rune]byte{
	Leader: '*', Committed: ']', Removed: 'x', Done: 'v', Failed: 'X', Refused: '/', Resigned: '\\', Fault: '@', Slow: 'A', Now: 'O', Cursor: '>', Changed: '^',
	DiskBar: '#', CPUBar: '%', NextBar: '_', Waiting: '.', Shaft: '-', Head: '>', Back: '<', Edge: '|', Led: '=',
	LeaderLane: '*', CandidateLane: ':', DiskLane: '#', Asks: '>', Answers: '<',
	DownRight: '.', DownLeft: '.', IntoRight: '`', IntoLeft: '\'', Crossing: '+', Fork: 'T', Note: 'P', Child: '`',
	Sibling: '+', Untaken: ')', Moves: '}', NotYet: 'o', Cached: 'c',
	TimerBar: '=', Perhaps: ':', Contact: '&', '▏': '-', '▎': '-', '▍': '-', '▌': '=', '▋': '=', '▊': '=',
	'▃': '-', '▄': '=', '▅': '=', '▇': '#', Outage: '%', Hanging: '"',
	'…': '$', MovedTo: '>', '–': '-', '−': '-', 'µ': 'u', '’': '\'',
}
