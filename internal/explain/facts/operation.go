package facts

import (
	"math"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Effect returns the newest machine that op has caused and that matches, or the zero view. op may be the zero view.
func Effect(v replay.View, op replay.MachineView, matches func(effect replay.MachineView, role string) bool) replay.MachineView {
	if op.Known() {
		for l := range op.EffectsBack {
			if m := v.Of(l.Machine); m.Known() && matches(m, l.Role) {
				return m
			}
		}
	}
	return replay.MachineView{}
}

// EffectAs is Effect for the role of a link, such as catalog.ArrivesAs.
func EffectAs(v replay.View, op replay.MachineView, role string) replay.MachineView {
	return Effect(v, op, func(_ replay.MachineView, is string) bool { return is == role })
}

// ViewAt returns the view at a time, but none after v.
func ViewAt(v replay.View, at sm.Time) replay.View {
	if then := v.Timeline().AtTime(at); then.Events() < v.Events() {
		return then
	}
	return v
}

// Forever is the end of an operation that has not ended.
const Forever sm.Time = math.MaxInt64

// EndOf returns when a machine finished.
func EndOf(v replay.View, m *replay.Machine) sm.Time {
	motion, took := v.Of(m).Motion()
	if motion == replay.Running {
		return Forever
	}
	return m.Born() + took
}

// FirstEntered returns when a machine first entered one of some states, or Forever.
func FirstEntered(v replay.View, m *replay.Machine, states ...string) sm.Time {
	for mv := range v.Of(m).EachMove {
		if slices.Contains(states, m.Kind().StateName(mv.State)) {
			return mv.At
		}
	}
	return Forever
}

// SplitByMachine splits the time between from and to into intervals, and calls do for each in order. do gets the machine of a kind that
// is open on the node in that interval, or nil if none is. If several are open, it gets the oldest. If from equals to, do is
// called once.
//
// The machines of the kind must end in the order in which they began. Those that bypass raft's main goroutine do not count.
func SplitByMachine(v replay.View, kind *sm.Kind, node string, from, to sm.Time, do func(m *replay.Machine, from, to sm.Time)) {
	all := v.ByKindOn(kind, node)

	// Begin with the oldest machine that is open at from, or else with the next one to begin. Usually at most one is open, so
	// only search if the one before it is open too.
	i := BornBy(all, from)
	if i > 0 && EndOf(v, all[i-1]) > from {
		if i--; i > 0 && EndOf(v, all[i-1]) > from {
			i = sort.Search(i, func(i int) bool { return EndOf(v, all[i]) > from })
		}
		if from == to && !v.BypassesMain(all[i]) {
			do(all[i], from, to)
			return
		}
	}
	for ; i < len(all) && all[i].Born() < to; i++ {
		born, end := max(from, all[i].Born()), min(to, EndOf(v, all[i]))
		if end <= born || v.BypassesMain(all[i]) { // no request queues behind that
			continue
		}
		if born > from {
			do(nil, from, born)
		}
		do(all[i], born, end)
		if from = end; from == to {
			return
		}
	}
	do(nil, from, to)
}

// DuringOverlap calls do with the part of a time that is between two others. An empty time counts where it is.
func DuringOverlap(from, to, begin, end sm.Time, do func(from, to sm.Time)) {
	if a, b := max(from, begin), min(to, end); a < b || from == to && begin <= from && from < end {
		do(a, b)
	}
}

// IsKind reports whether a machine exists, and is of a kind.
func IsKind(m replay.MachineView, kind *sm.Kind) bool { return m.Known() && m.Kind().Model() == kind }

// IsIn reports whether a machine exists, and is in a state.
func IsIn(m replay.MachineView, state string) bool { return m.Known() && m.StateName() == state }

// IsOpen reports whether a machine exists, and has not finished.
func IsOpen(m replay.MachineView) bool { return m.Known() && m.Open() }

// ViewBefore returns the view just before a machine was born.
func ViewBefore(v replay.View, m replay.MachineView) replay.View {
	return v.Timeline().At(m.BornEvent())
}

// AfterInstant returns the view at the end of an event's instant. That can be after v.
func AfterInstant(v replay.View, event int) replay.View {
	t := v.Timeline()
	return t.At(t.EndOfInstant(event))
}

// LastMove returns the event with which a machine entered its state.
func LastMove(m replay.MachineView) int {
	event, _, _ := m.Entered(m.State())
	return event
}

// CauseAs returns the first machine that has caused op in a role, or the zero view. op may be the zero view.
func CauseAs(v replay.View, op replay.MachineView, role string) replay.MachineView {
	if op.Known() {
		for _, l := range op.Causes() {
			if l.Role == role && l.Machine != nil {
				return v.Of(l.Machine)
			}
		}
	}
	return replay.MachineView{}
}

// IsMessage reports whether a machine exists, and is a request as its sender sees it.
func IsMessage(m replay.MachineView) bool { return m.Known() && catalog.IsMessage(m.Kind().Model()) }

// IsDisk reports whether a machine exists, and is an operation of a disk.
func IsDisk(m replay.MachineView) bool { return m.Known() && catalog.IsDisk(m.Kind().Model()) }

// BornSince returns those of some machines, the oldest first, that were born at a time or later.
func BornSince(all []*replay.Machine, at sm.Time) []*replay.Machine { return all[BornBy(all, at-1):] }

// BornBy counts those that were born at a time or earlier.
func BornBy(all []*replay.Machine, at sm.Time) int {
	return sort.Search(len(all), func(i int) bool { return all[i].Born() > at })
}

// NewestTo returns a node's newest message or replication to a peer, among the newest ones of its kind. It may be the zero view.
func NewestTo(v replay.View, kind *sm.Kind, node, peer string, back int) replay.MachineView {
	for m := range v.Recent(kind, node, back) {
		if _, to, _ := m.Ends(); to == peer {
			return m
		}
	}
	return replay.MachineView{}
}

// LastEvent returns the position of a machine's newest event.
func LastEvent(m replay.MachineView) int {
	events := m.Events()
	return int(events[len(events)-1])
}

// SetAt returns the position of the event that has last set an attribute, or 0.
func SetAt(m replay.MachineView, key string) int {
	for _, a := range m.Attrs() {
		if a.Key == key {
			return a.Event
		}
	}
	return 0
}

// IsPreVote reports whether a vote is only a pre-vote.
func IsPreVote(m replay.MachineView) bool {
	return catalog.ParseLabel(m.Label()).Form == catalog.LabelPreVote
}

// IndexOf returns the index of an entry.
func IndexOf(entry *replay.Machine) uint64 {
	_, index, _ := entry.Position()
	return index
}

// IsHandling reports whether m is what the receiver of a request does with it.
func IsHandling(m replay.MachineView) bool {
	return m.Known() && catalog.IsHandling(m.Kind().Model())
}

// LastIndexOf returns the index up to which the logs match if an AppendEntries succeeds.
func LastIndexOf(request replay.MachineView) uint64 {
	return request.Number(catalog.AttrPrevIndex) + request.Number(catalog.AttrEntries)
}

// IsPartOfInstall reports whether a disk operation belongs to the install of a leader's snapshot.
func IsPartOfInstall(v replay.View, op replay.MachineView) bool {
	return op.Text(catalog.AttrWhy) == catalog.WhyInstall || IsKind(CauseAs(v, op, catalog.CompactsBy), catalog.Install)
}

// RejectionOf returns why a node rejected the request that m handles.
func RejectionOf(m replay.MachineView) catalog.Rejection {
	return catalog.ParseRejection(m.Text(catalog.AttrReason))
}

// IsMove reports whether an event puts a machine into a state.
func IsMove(t sm.EventType) bool { return t == sm.Born || t == sm.Moved || t == sm.Failed }

// SpreadsEntry reports whether an effect of an entry has stored it somewhere. An entry has few of these, among any number of
// attempts that have failed.
func SpreadsEntry(entry, effect replay.MachineView) bool {
	return IsKind(entry, catalog.Entry) && (IsKind(effect, catalog.Entry) || IsIn(effect, catalog.Done))
}
