package replay

import (
	"math"

	"raftscope/sm/catalog"
)

// willRetry counts a failed call whose client will retry.
func (t *Timeline) willRetry(m *Machine, key string, event uint32) {
	if key != catalog.AttrRetry || !catalog.IsCall(m.model()) || t.awaited[m] {
		return
	}
	t.awaited[m] = true
	set(&t.retrying, event, uint32(len(t.awaited)))
}

// noteRetry stops counting a call once its retry is linked to it.
func (t *Timeline) noteRetry(cause *Machine, role string, event uint32) {
	if role != catalog.RetriedAs || !t.awaited[cause] {
		return
	}
	delete(t.awaited, cause)
	set(&t.retrying, event, uint32(len(t.awaited)))
}

// unanswered returns how many calls have no answer or will be retried.
func (v View) unanswered() int {
	return v.countOpen(catalog.UserRequestKinds()) + int(stepAt(&v.t.retrying, v.n))
}

// RetryOf returns the failed call that this one retries, or the zero view.
func (v View) RetryOf(call *Machine) MachineView { return v.Of(call).retried(false) }

// RetriedAs returns the retry of this call, or the zero view.
func (v View) RetriedAs(call *Machine) MachineView { return v.Of(call).retried(true) }

func (m MachineView) retried(later bool) MachineView {
	if !m.Known() {
		return MachineView{}
	}
	for _, l := range m.links(later) {
		// A retry has a higher id than the call before it. The check keeps a damaged recording from
		// leading in a circle.
		if l.Role == catalog.RetriedAs && (l.Machine.id > m.id) == later && l.Machine.model() == m.model() {
			return MachineView{l.Machine, m.n}
		}
	}
	return MachineView{}
}

// Client returns the number of the background client that made the call, 0 if a command made it.
func (v View) Client(call *Machine) int { return v.Of(call).client() }

func (m MachineView) client() int {
	if !m.Known() {
		return 0
	}
	n, _ := m.Attr(catalog.AttrClient)
	return int(max(0, min(n.Num, math.MaxInt32)))
}

// IsCounted reports whether transcripts count the call instead of printing it. They do so for
// background clients, unless the call failed with an unknown outcome.
func (m MachineView) IsCounted(state string) bool {
	return m.client() > 0 && (state != catalog.Failed || m.Text(catalog.AttrStored) == catalog.StoredNever)
}
