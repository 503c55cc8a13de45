package app

import "slices"

// retiredMax is how many followers are kept for Drift when they are done.
const retiredMax = 4

// retire keeps a follower that is done, or discards it. Only App.State can read the clock.
func (t *Twin) retire(f *twinFollower) {
	if t.app.State == nil || len(t.retired) == retiredMax {
		f.Discard()
		return
	}
	t.retired = append(t.retired, f)
}

// Drift looks for a spare whose state has changed since its last entry, and describes that. Then states that were read
// at different times cannot be compared. It returns "" if it finds none, or if the twin is in use.
func (t *Twin) Drift() string {
	if t.app.State == nil || !t.borrow() {
		return ""
	}
	defer t.giveBack()

	for _, f := range slices.Concat(t.followers, t.retired) {
		now, err := t.StateOf(f.FSM)
		if err == nil && !now.Equal(f.seen) {
			return t.app.DescribeDrift(f.seen, "at first", now)
		}
	}
	return ""
}

// borrow keeps Apply from using the spares. Entries wait for its next call.
func (t *Twin) borrow() (ok bool) {
	t.inbox.Lock()
	defer t.inbox.Unlock()
	if t.inbox.busy || t.inbox.done {
		return false
	}
	t.inbox.busy = true
	return true
}

func (t *Twin) giveBack() {
	t.inbox.Lock()
	defer t.inbox.Unlock()
	t.inbox.busy = false
}

// DescribeDrift describes a state that has changed without an entry, and says what to do.
func (a *App) DescribeDrift(before State, where string, later State) string {
	text := Contrast(before, where, later, "later") + ", without an entry in between. "
	if a.State != nil {
		text += "App.State must not read the clock, so it must return expired data too. "
	}
	return text + "If Apply finishes in the background, wait for it in " + a.StateFunc() + ". If the field is not replicated, leave it out there"
}
