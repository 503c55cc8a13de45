package tui

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/internal/source"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/explore"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// Source is what the cockpit shows.
type Source struct {
	debugger.Config // its Timeline may be nil if there are Files

	Target source.Target // nil: there are no stacks, goroutines or variables

	Files *ServerFiles // of the servers, or nil

	// FromFiles says that the cluster runs on copies of the servers' files, and that quitting returns to these.
	FromFiles bool

	File string // the path of the recording if notes can be saved into it, or empty

	Notice string // the first message; may be empty
	Name   string // of the recording or the scenario, for the header
	Seed   uint64

	Warning string // a few words that stay in the header; may be empty

	Lesson *lesson.Lesson          // a scenario to run page by page, or nil
	Bug    *knownbugs.GalleryEntry // the cockpit runs the scenario up to its damage, and opens one step before; or nil
	Diff   *source.Diff            // how the run's raft differs from its release, or nil
	Course Course                  // zero unless the lesson belongs to one
	Cover  dialog.Dialog           // is open from the start, and may fill the screen; or nil

	// Load reads a recording into Timeline, until its end or until ctx ends.
	// Loading returns the progress, and may be called from any goroutine. Both are
	// nil for a live cluster.
	Load    func(ctx context.Context) error
	Loading func() load.Progress
	OpenAt  *sm.Time // where a recording opens; nil: where there is something to see
	OpenTo  sm.Time  // if it is set, the screen is limited to the time from OpenAt up to it
	// OpenOn is used instead of OpenAt, once the recording is read. It may be nil.
	OpenOn *debugger.SummaryPlace
	// QuitIfEmpty ends the cockpit if Load fails before the first event. The caller then shows the error.
	QuitIfEmpty bool

	Servers RunningServers // nil unless it follows real servers
}

// hidesValues reports whether the screen has keys and values that the user wants to keep out of files.
func (s *Source) hidesValues() bool { return s.redacted() && s.Process != nil }

// redacted reports whether files lack what the clients wrote, so that each has only one branch.
func (s *Source) redacted() bool { return s.Saver != nil && s.Saver.Redacts() }

// despitePayload puts a warning before the message about something that needs the keys and values.
func (s *Source) despitePayload(message string) string {
	if !s.hidesValues() {
		return message
	}
	return "with keys and values, despite --payload: " + message
}

// fileName returns the name that the cockpit suggests for a recording.
func (s *Source) fileName() string { return fmt.Sprintf("run-%d.rsc", s.Seed) }

// Course connects a lesson with its course.
type Course = walk.Course

// Options configure the cockpit.
type Options struct {
	Theme string    // a name of package theme; empty means auto
	ASCII bool      // only ASCII characters
	Stats io.Writer // gets statistics when the cockpit ends; may be nil

	In  io.Reader // the terminal; nil: os.Stdin
	Out io.Writer // nil: os.Stdout

	// History is the file for the history of the prompt, or empty.
	History string
	// Settings is the file for the settings, or empty.
	Settings string

	clock realClock // nil: that of the computer
}

func (o *Options) withDefaults() {
	o.Theme = cmp.Or(o.Theme, theme.Auto)
	if o.clock == nil {
		o.clock = systemClock{}
	}
	if o.In == nil {
		o.In = os.Stdin
	}
	if o.Out == nil {
		o.Out = os.Stdout
	}
}

// title returns the title of the terminal window.
func (s *Source) title() string {
	if s.Name != "" {
		return "raftscope " + grid.Clean(s.Name)
	}
	if s.Files != nil {
		return "raftscope files"
	}
	return fmt.Sprintf("raftscope seed %d", s.Seed)
}

// AutoTheme follows the terminal's background.
const AutoTheme = theme.Auto

// Themes returns the values of Options.Theme.
func Themes() []string { return theme.Names() }

// NewCourseList returns the list, with the cursor on the first lesson from position at on that is not
// done. problem says why there is no progress, or is nil.
var NewCourseList = dialog.NewLessonList

// NewChooser returns a table from which the user picks a row. Use it as a Source's Cover.
var NewChooser = dialog.NewChooser

// WatchSearch shows a search for bugs until the user quits, done is closed or ctx ends. It uses the
// theme and the terminal of the options.
func WatchSearch(ctx context.Context, progress func() searchstate.Progress, done <-chan struct{}, o Options) error {
	return explore.Run(ctx, progress, done, explore.Options{Theme: o.Theme, ASCII: o.ASCII, In: o.In, Out: o.Out})
}
