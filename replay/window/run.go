package window

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sort"
	"strconv"
	"sync"
	"time"

	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// ErrStale means that an index does not fit its recording after all. See [Retry].
var ErrStale = errors.New("this part of the recording is damaged, or the file has changed. To see all that is intact, open it again")

// Run is a whole run. Most of it may be on disk. Any goroutine may use it, even while it grows.
type Run struct {
	garbage    func()                           // see AppenderOptions
	growth     func(bytes int64, replaces bool) // see Options
	loadsAhead bool                             // see nextPart. A run that still grows has no memory to spare for that
	frugal     bool                             // see Options
	forgets    bool                             // see AppenderOptions
	size       windowSize
	reports    faultlist.Reports

	mu sync.Mutex
	runState
}

// runState is a run at one time.
type runState struct {
	kinds   []sm.KindSpec
	windows []Summary        // those on disk
	newest  *replay.Timeline // has all later events; nil if there are none
	events  eventFile
	index   indexFile

	digests  []sm.Digest    // after each digestEvery events, as far as they are known
	history  *sharedHistory // may be nil
	cluster  *grammar.Cluster
	lifetime *lifetimeExcerpt // the last one that was read, or nil
}

// eventFile has the events of the windows on disk.
type eventFile interface {
	// each calls do with the events after a number, until do fails or they end.
	each(ctx context.Context, after uint64, do func([]sm.Event) error) error
}

// indexFile has their keyframes.
type indexFile interface {
	// payload returns the contents of the frames of a kind for a window.
	payload(kind wire.FrameKind, window int) ([]byte, error)
}

// RunOf returns the run of a timeline. If the timeline is not from this package, it is all of that run.
func RunOf(t *replay.Timeline) *Run {
	if r := t.Place().Run; r != nil {
		return r.(*Run)
	}
	r := &Run{size: usualSize, newest: t}
	t.SetPlace(keyframe.Place{Run: r})
	return r
}

// ExactFrom returns the position from which a timeline has enough past to answer as the whole run does.
func ExactFrom(t *replay.Timeline) int { return t.Place().Own }

func (r *Run) currentState() runState {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.runState
}

func (r *Run) updateState(do func(*runState)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	do(&r.runState)
}

// Newest returns the timeline that an Appender appends to, or has appended to last. It is nil for a run that is opened by its index.
func (r *Run) Newest() *replay.Timeline { return r.currentState().newest }

// Cluster returns the options of the cluster that adds to the run, or nil for a recording. Unlike those of its first command,
// they are complete: see grammar.EventText.
func (r *Run) Cluster() *grammar.Cluster { return r.currentState().cluster }

// SetCluster sets what Cluster returns.
func (r *Run) SetCluster(c grammar.Cluster) { r.updateState(func(s *runState) { s.cluster = &c }) }

// Reports returns what the run's cluster has said about its fault rules. It is empty unless a cockpit adds to it.
func (r *Run) Reports() *faultlist.Reports { return &r.reports }

// Long reports whether no timeline has the whole run.
func (r *Run) Long() bool { return r.currentState().long() }

func (s runState) long() bool { return s.newest == nil || s.newest.FirstEvent() > 0 }

// Windows returns the summaries of the windows on disk. Newest has the events after them, and some before. The caller must not
// change the slice.
func (r *Run) Windows() []Summary { return r.currentState().windows }

// stored returns the end of the windows on disk.
func (s runState) stored() keyframe.Point {
	if n := len(s.windows); n > 0 {
		return s.windows[n-1].To
	}
	return keyframe.Point{}
}

// Last returns the moment after the newest event. Its time is that of the end of the run, if that is later.
func (r *Run) Last() keyframe.Point { return r.currentState().last() }

func (s runState) last() keyframe.Point {
	if s.newest == nil {
		p := s.stored()
		p.At = max(p.At, s.windows[len(s.windows)-1].Ended)
		return p
	}
	v := s.newest.View()
	p := s.newest.At(v.Events()).Point()
	p.At = v.Now()
	return p
}

func (s runState) findings() (all []keyframe.Finding) {
	if s.newest != nil {
		return s.newest.Findings()
	}
	for i := range s.windows {
		all = append(all, s.windows[i].Findings...)
	}
	return all
}

// upTo returns the summaries of all events up to a view. The last one is final.
func (s runState) upTo(v replay.View) []Summary {
	n := s.windowAt(v.Events())
	s.windows = s.windows[:n:n]
	return append(s.windows, summarize(s.stored(), v, true))
}

// each calls do with the events after a number, up to the newest one, or until do fails. ErrEnough is no failure.
func (r *Run) each(ctx context.Context, after uint64, do func([]sm.Event) error) error {
	take := func(events []sm.Event) error {
		if err := ctx.Err(); err != nil || len(events) == 0 {
			return err
		}
		after = events[len(events)-1].Seq
		return do(events)
	}
	return IgnoreEnough(r.eachInOrder(ctx, &after, take))
}

// eachInOrder is each. take keeps after up to date.
func (r *Run) eachInOrder(ctx context.Context, after *uint64, take func([]sm.Event) error) error {
	s := r.currentState()
	if end := s.stored().Seq; *after < end {
		err := s.events.each(ctx, *after, func(events []sm.Event) error {
			n := sort.Search(len(events), func(i int) bool { return events[i].Seq > end })
			if err := take(events[:n]); err != nil || *after < end && n == len(events) {
				return err
			}
			return errStored
		})
		if err != nil && !errors.Is(err, errStored) {
			return err
		}
		if *after < end {
			return ErrStale
		}
	}
	if s.newest == nil {
		return nil
	}
	for events := range s.newest.View().BatchesFrom(s.newest.AtSeq(*after).Events()) {
		if err := take(events); err != nil {
			return err
		}
	}
	return nil
}

var errStored = errors.New("the windows on disk end here")

// Events calls do with the events of a run up to a view, without a number of them at the beginning. It is View.BatchesFrom for
// a timeline that may lack the beginning of its run. It fails with do's or ctx's error, or if the disk does.
func Events(ctx context.Context, v replay.View, skip int, do func([]sm.Event) error) error {
	t := v.Timeline()
	if first := min(t.FirstEvent(), v.Events()); skip < first {
		r, last := RunOf(t), t.At(first).Seq()
		after, left := r.currentState().locate(skip)
		err := r.each(ctx, after, func(events []sm.Event) error {
			n := sort.Search(len(events), func(i int) bool { return events[i].Seq > last })
			skipped := min(left, n)
			if left -= skipped; skipped < n {
				if err := do(events[skipped:n]); err != nil {
					return err
				}
			}
			if n < len(events) {
				return ErrEnough
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	for events := range v.BatchesFrom(skip) {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := do(events); err != nil {
			return err
		}
	}
	return nil
}

// locate says how to read from a position on disk: begin after a number, and skip some events.
func (s runState) locate(position int) (after uint64, skip int) {
	w := &s.windows[s.windowAt(position)]
	skip = position - w.From.Events
	if w.hasGaps() {
		return w.From.Seq, skip
	}
	return w.From.Seq + uint64(skip), 0
}

// Commands returns the commands of a run from a position up to a view. View.Commands of a window lacks old ones that only let
// time pass, write or read.
func Commands(v replay.View, from int) (all []CommandEvent) {
	first := v.Timeline().FirstEvent()
	for _, s := range RunOf(v.Timeline()).Windows() {
		if s.To.Events > from && s.From.Events < first {
			all = append(all, s.Commands...)
		}
	}
	all = slices.DeleteFunc(all, func(c CommandEvent) bool { return c.Event < from || c.Event >= v.Events() })
	return append(all, commandsFrom(v, max(from, first))...)
}

// SizeEnv names the variable that sets the number of events in a window.
const SizeEnv = "RAFTSCOPE_WINDOW"

// windowSize is the number of events between two keyframes, at least.
type windowSize int

const (
	// usualSize takes a quarter of a second to load, and its keyframe adds about 2 % to a recording.
	usualSize windowSize = 1 << 19
	// windowsInMemory is how many windows a growing timeline has before the next one begins. A run that ends sooner stays whole.
	windowsInMemory = 3
	// lookBack is how far the questions about a moment look into the past, unless the keyframe has samples for them.
	lookBack = sm.Time(2 * time.Second)
)

// CheckSizeEnv fails if SizeEnv is set to something that is no size.
func CheckSizeEnv() error {
	text := os.Getenv(SizeEnv)
	if events, err := strconv.Atoi(text); text != "" && (err != nil || events <= 0) {
		return fmt.Errorf("%s: got %q, expected a number of events, like %d", SizeEnv, text, usualSize)
	}
	return nil
}

// sizeOf returns the size for an option. 0 means the default.
func sizeOf(events int) windowSize {
	if events <= 0 {
		events, _ = strconv.Atoi(os.Getenv(SizeEnv))
	}
	if events <= 0 {
		return usualSize
	}
	return windowSize(min(events, 1<<29))
}

// after returns the number of events that must follow a keyframe. A large backlog makes windows longer, so that carrying it costs
// no more than the run itself.
func (s windowSize) after(k keyframe.Keyframe) int {
	return max(int(s), len(k.Carried)-keyframe.CarriedUsual)
}

// hasRunUp reports whether a timeline from a keyframe has enough past at a later moment.
func (s windowSize) hasRunUp(from keyframe.Point, events int, at sm.Time) bool {
	n := windowSize(events - from.Events)
	return n >= max(s, usualSize)/2 || n >= s/2 && at-from.At >= lookBack
}

// AreFew reports whether some events are a small part of a window. Even a cluster repeats them in a moment.
func AreFew(events uint64) bool { return events <= uint64(sizeOf(0)/16) }
