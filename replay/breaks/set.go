package breaks

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// Errors of Set.
var (
	// ErrNone means that there is no breakpoint with this number.
	ErrNone = errors.New("there is no breakpoint")
	// ErrFull means that there are already Max breakpoints.
	ErrFull = errors.New("too many breakpoints")
	// ErrLong means that the condition is longer than CondBytesMax.
	ErrLong = errors.New("the condition is too long for a breakpoint")
)

// Limits of a set. Each breakpoint costs time at every event.
const (
	Max          = 100
	CondBytesMax = 4096
)

// Break is a breakpoint.
type Break struct {
	N        int // its number, from 1, assigned by Add
	Cond     cond.Cond
	Once     bool // delete it after the first hit that is not ignored
	Ignore   int  // how many of the next hits are ignored
	Disabled bool
	Hits     int    // number of hits, including ignored ones
	Stops    int    // how often it has stopped the user's clock. One stop can have several hits
	Typed    string // the condition as the user has typed it; may be empty
}

// Label returns the condition in the user's words.
func (b Break) Label() string { return cmp.Or(b.Typed, b.Cond.String()) }

// Set is a set of breakpoints, ordered by number. The zero value is empty. It is not safe for
// concurrent use.
type Set struct {
	all  []activeBreak
	last int // highest number so far
}

// Clone returns a set that changes independently.
func (s *Set) Clone() Set { return Set{all: slices.Clone(s.all), last: s.last} }

// activeBreak is a breakpoint with its state.
type activeBreak struct {
	Break
	aboutEvent bool
	held       bool // whether the condition held before position at; not for conditions about events
	at         int  // -1: unknown
	spent      bool // Once is set, and it was hit
}

// Add adds a breakpoint and returns its new number. If the condition is already true, the first hit
// is when it becomes true again. Add fails with ErrFull or ErrLong.
func (s *Set) Add(b Break, now replay.View) (n int, err error) {
	switch {
	case len(s.all) >= Max:
		return 0, human.Advise(fmt.Errorf("%w: the maximum is %d", ErrFull, Max), "Delete one first")
	case len(b.Cond.String()) > CondBytesMax:
		return 0, fmt.Errorf("%w: the maximum is %d bytes", ErrLong, CondBytesMax)
	}
	s.last++
	b.N = s.last
	w := activeBreak{Break: b, aboutEvent: cond.AboutEvent(b.Cond), at: now.Events()}
	if !w.aboutEvent {
		w.held = now.Holds(b.Cond)
	}
	s.all = append(s.all, w)
	return b.N, nil
}

// Replace replaces all breakpoints with others, which keep their numbers. The next Check may be for any run.
func (s *Set) Replace(all []Break) {
	s.all = nil
	for _, b := range all {
		s.all = append(s.all, activeBreak{Break: b, aboutEvent: cond.AboutEvent(b.Cond), at: -1})
		s.last = max(s.last, b.N)
	}
}

// Enable turns a breakpoint on. It fails with ErrNone.
func (s *Set) Enable(n int) error { return s.set(n, false) }

// Disable turns a breakpoint off. Its hits are not counted. It fails with ErrNone.
func (s *Set) Disable(n int) error { return s.set(n, true) }

func (s *Set) set(n int, disabled bool) error {
	i, err := s.find(n)
	if err != nil {
		return err
	}
	if s.all[i].Disabled != disabled {
		s.all[i].Disabled, s.all[i].at = disabled, -1
	}
	return nil
}

// CountStop notes that a breakpoint has stopped the clock, unless it is deleted.
func (s *Set) CountStop(n int) {
	if i, err := s.find(n); err == nil {
		s.all[i].Stops++
	}
}

// Delete deletes a breakpoint. Its number is never used again. It fails with ErrNone.
func (s *Set) Delete(n int) error {
	i, err := s.find(n)
	if err != nil {
		return err
	}
	s.all = slices.Delete(s.all, i, i+1)
	return nil
}

// Clear deletes all breakpoints. Their numbers are never used again.
func (s *Set) Clear() {
	s.all = nil
}

func (s *Set) find(n int) (int, error) {
	i := slices.IndexFunc(s.all, func(w activeBreak) bool { return w.N == n })
	if i < 0 {
		return 0, fmt.Errorf("%w %d", ErrNone, n)
	}
	return i, nil
}

// List returns all breakpoints.
func (s *Set) List() []Break {
	var out []Break
	for i := range s.all {
		out = append(out, s.all[i].Break)
	}
	return out
}

// Active reports whether any breakpoint is enabled. If not, Check never finds a hit.
func (s *Set) Active() bool {
	return slices.ContainsFunc(s.all, func(w activeBreak) bool { return !w.Disabled })
}
