// Package protocol defines what a session and its debuggee say to each other. Both are the same program, so the protocol has
// no versions.
//
//  1. The session starts the debuggee with the environment variables below.
//  2. It writes lines to the debuggee's standard input. The first is the command cluster. Each later one is a command of the
//     scenario language, or one of the lines below.
//  3. The debuggee writes a recording to rawio.Output. Its status frames hold a [Report], [Pulse], [Trapped] or a [Question].
//  4. A report with the phase [Done] answers each line, except for [Interrupt] and the answer to a question.
//  5. The debuggee exits when its input ends.
//
// Orders for checkpoints use a socket of their own: see package forkproc. The note of an order is a [RerunCourse], or the result
// of [FormatLimit].
package protocol

import (
	"fmt"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/peek"
	"raftscope/internal/source"
	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// The environment of a debuggee.
const (
	// DebuggeeEnv is set for the child process that runs the cluster.
	DebuggeeEnv = "RAFTSCOPE_DEBUGGEE"
	// AppEnv is the name of the app that it runs, or empty.
	AppEnv = "RAFTSCOPE_APP"
	// BaseEnv is the directory in which relative paths of commands begin. The process's own working directory is that of DirEnv.
	BaseEnv = "RAFTSCOPE_BASE"
	// DirEnv is the name of the data directory, which the process must create.
	DirEnv = "RAFTSCOPE_FOLDER"
	// WallEnv is set if the cluster runs on the wall clock. The debuggee is then an ordinary Go program: no bubble, all
	// processors, and no checkpoints.
	WallEnv = "RAFTSCOPE_WALL"
	// PauseEnv makes it pause at random moments, for up to the given duration. With it, `run --verify --pause` shows that
	// real time has no effect on a run.
	PauseEnv = "RAFTSCOPE_PAUSE"
	// CheckpointsEnv is the least work between two checkpoints, as a duration. With zero, it has no link and leaves none.
	// A user can set it to "off" for the main process.
	CheckpointsEnv = "RAFTSCOPE_CHECKPOINTS"
	// TrapEnv is where it waits for Delve, or empty. See FormatTrap.
	TrapEnv = "RAFTSCOPE_TRAP"
)

// StuckAfter is how long a running debuggee may be silent, in real time. It normally reports every half second.
const StuckAfter = 20 * time.Second

// The lines that are not plain commands.
const (
	// Interrupt stops the running command. Between commands, it is ignored.
	Interrupt = ""
	// Peek asks for Inspection.Nodes.
	Peek = "?"
	// LimitMark begins a command that stops at a moment. See Limited.
	LimitMark = "@"
	// CourseMark begins a RerunCourse.
	CourseMark = ">"
	// DrawMark begins a request for Report.Drawn. See DrawLine.
	DrawMark = "%"
	// Unanswered begins the reason why a Question has no answer.
	Unanswered = "!"
)

// Limited returns the line that runs a command up to a moment: "@ns,events command".
func Limited(cmd grammar.Command, limit cluster.Moment) string {
	return LimitMark + FormatLimit(limit) + " " + cmd.String()
}

// FormatLimit returns a moment as "ns,events".
func FormatLimit(limit cluster.Moment) string { return fmt.Sprintf("%d,%d", limit.At, limit.Events) }

// ParseLimit is the inverse of FormatLimit.
func ParseLimit(text string) (limit cluster.Moment, err error) {
	if _, err := fmt.Sscanf(text, "%d,%d", &limit.At, &limit.Events); err != nil {
		return limit, fmt.Errorf("read the limit of a command: %w", err)
	}
	return limit, nil
}

// RerunCourse tells the debuggee of a StackReader or a Standby how far to go.
type RerunCourse struct {
	Limit     cluster.Moment // of the command that is running, if any
	Goal      cluster.Moment // a command with this limit pauses there, instead of ending
	TraceFrom int            // stacks are wanted once there are so many events
}

const courseFormat = CourseMark + "%d,%d %d,%d %d"

// String returns the line of a course.
func (c RerunCourse) String() string {
	return fmt.Sprintf(courseFormat, c.Limit.At, c.Limit.Events, c.Goal.At, c.Goal.Events, c.TraceFrom)
}

// ParseCourse is the inverse of RerunCourse.String.
func ParseCourse(line string) (c RerunCourse, err error) {
	if _, err := fmt.Sscanf(line, courseFormat, &c.Limit.At, &c.Limit.Events, &c.Goal.At, &c.Goal.Events, &c.TraceFrom); err != nil {
		return c, fmt.Errorf("read a course: %w", err)
	}
	return c, nil
}

// DrawLine returns the line that asks for a random command of the app: "%seed stream".
func DrawLine(seed, stream uint64) string { return DrawMark + fmt.Sprint(seed, stream) }

// ParseDraw reads what follows DrawMark.
func ParseDraw(text string) (seed, stream uint64, err error) {
	if _, err := fmt.Sscan(text, &seed, &stream); err != nil {
		return 0, 0, fmt.Errorf("read the seed of a command: %w", err)
	}
	return seed, stream, nil
}

// FormatTrap returns the value of TrapEnv for a point.
func FormatTrap(p peek.ExecutionPoint) string { return fmt.Sprintf("%d %d %d", p.Events, p.At, p.Call) }

// ParseTrap is the inverse of FormatTrap. It returns nil for any other text.
func ParseTrap(text string) *peek.ExecutionPoint {
	var p peek.ExecutionPoint
	if _, err := fmt.Sscan(text, &p.Events, &p.At, &p.Call); err != nil {
		return nil
	}
	return &p
}

// These payloads of a status frame can come in the middle of an instant. A Report only comes between two.
const (
	// Pulse only says that the debuggee is working.
	Pulse = "alive"
	// Trapped says that it waits for Delve.
	Trapped = "trapped"
	// Question begins a request for window.Lend. The debuggee then waits for a line with a number, and for so many bytes.
	// A line that begins with Unanswered has the text of an error instead.
	Question = "question "
)

// Report is what a debuggee sends when the cluster is ready, regularly while a command runs, and after each command.
type Report struct {
	Status
	Copy    *NewCheckpoint // nil unless it has just taken an order for a checkpoint
	Sight   *Inspection    // nil unless it is looked into
	Drawn   []byte         // the answer to a DrawLine
	Warning string         // what the user should know while the command still runs
	Memory  int64          // bytes, see memory.Own
}

// Status is the state of a debuggee at its last report.
type Status struct {
	Phase  string // Running, Done, Failed or Idle
	Dir    string // its data directory
	Error  string // of the command
	Class  string // of the error, like ClassTimeout
	At     sm.Time
	Digest string
	Draws  uint64 // see cluster.World.Draws
	Built  int    // see cluster.World.Built
	Stats  Stats

	Reason   string // Error without its advice
	NoLeader bool   // the error is a grammar.ErrNoLeader
	Located  bool   // the error says where the nodes' files are

	Rules  []grammar.RuleState // all fault rules
	Stop   *breaks.Stop        // why the last command stopped early, or nil
	Breaks []breaks.State      // all breakpoints; empty while a command runs
}

// The phases of a Status.
const (
	Running = "running"
	Done    = "done"   // it waits for a line
	Failed  = "failed" // the status has the error of the line, and Done follows
	Idle    = "idle"   // a cluster on the wall clock runs between commands
)

// The classes of errors.
const (
	ClassTimeout     = "timeout" // the command waited too long, in virtual time
	ClassRefused     = "refused"
	ClassInterrupted = "interrupted"
	ClassHost        = "host"   // the cluster cannot continue because of this computer's disk or memory
	ClassBroken      = "broken" // it cannot continue for another reason
)

// Stats are the numbers for --stats.
type Stats struct {
	cluster.RunCounts
	Real       time.Duration `json:"real"` // since the start, including pauses
	Goroutines int           `json:"goroutines"`
	Files      int           `json:"files"` // open files
	Heap       uint64        `json:"heap"`  // bytes
}

// NewCheckpoint describes a new checkpoint.
type NewCheckpoint struct {
	Failed bool
	Events int
	Work   time.Duration
	Inside bool // the copy is in the middle of a command
	Bytes  int64

	BeforeAction bool // the next command is one that the user may well undo
}

// Inspection is what a debuggee has seen of itself since its last report.
type Inspection struct {
	Trace peek.Trace
	Nodes []source.Node
}
