package serverlog

import (
	"cmp"
	"slices"
	"sort"
	"time"
)

// eventList are events by time.
type eventList []*Event

func (all eventList) where(test func(*Event) bool) (some eventList) {
	for _, e := range all {
		if test(e) {
			if some = append(some, e); len(some) == 256 { // from here on, append would grow it in small steps
				some = append(make(eventList, 0, len(all)), some...)
			}
		}
	}
	return some
}

// firstWhere returns nil if no event passes, and so does lastWhere.
func (all eventList) firstWhere(test func(*Event) bool) *Event {
	if i := slices.IndexFunc(all, test); i >= 0 {
		return all[i]
	}
	return nil
}

func (all eventList) lastWhere(test func(*Event) bool) *Event {
	for _, e := range slices.Backward(all) {
		if test(e) {
			return e
		}
	}
	return nil
}

func (all eventList) ofKind(kinds ...Kind) eventList {
	return all.where(func(e *Event) bool { return slices.Contains(kinds, e.Kind) })
}

func (all eventList) withTrait(some lineTrait) eventList {
	return all.where(func(e *Event) bool { return e.hasTrait(some) })
}

// uncovered returns the events that no finding covers yet.
func (all eventList) uncovered() eventList { return all.where(func(e *Event) bool { return !e.told }) }

func (all eventList) partlyTold() bool {
	return slices.ContainsFunc(all, func(e *Event) bool { return e.told })
}

func (all eventList) withReason(reason Reason) eventList {
	return all.where(func(e *Event) bool { return e.Reason == reason })
}

// during returns the events in a time. One that is thinned must lie within it, or it would count lines that do not.
func (all eventList) during(from, to time.Time) eventList {
	begun := sort.Search(len(all), func(i int) bool { return all[i].At.After(to) })
	ended := sort.Search(begun, func(i int) bool { return all[i].At.Unix()+int64(all[i].reach) >= from.Unix() })
	return all[ended:begun].where(func(e *Event) bool {
		if e.Until.Before(from) {
			return false
		}
		return !e.At.Before(from) && !e.Until.After(to) || !e.Thinned
	})
}

// after returns the events that follow one, which need not be among them.
func (all eventList) after(e *Event) eventList { return all.from(e.order + 1) }

// before returns the events before an order.
func (all eventList) before(order int) eventList { return all[:len(all)-len(all.from(order))] }

// from returns the events from an order on.
func (all eventList) from(order int) eventList {
	return all[sort.Search(len(all), func(i int) bool { return all[i].order >= order }):]
}

// first returns nil if there is none, and so does last.
func (all eventList) first() *Event {
	if len(all) == 0 {
		return nil
	}
	return all[0]
}

func (all eventList) last() *Event {
	if len(all) == 0 {
		return nil
	}
	return all[len(all)-1]
}

// lines counts the lines that the events stand for.
func (all eventList) lines() (n int) {
	for _, e := range all {
		n += e.Count
	}
	return n
}

// end returns the time of the last line.
func (all eventList) end() (t time.Time) {
	for _, e := range all {
		t = later(t, e.Until)
	}
	return t
}

func (all eventList) duration() time.Duration { return all.end().Sub(all[0].At) }

// names returns the different values of a field, sorted.
func (all eventList) names(field func(*Event) string) (names []string) {
	for _, e := range all {
		if name := field(e); name != "" {
			names = addNew(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func writerOf(e *Event) string { return e.Server }
func peerOf(e *Event) string   { return e.Peer }
func leaderOf(e *Event) string { return e.Leader }

// commonError returns the first event with the most frequent error, or nil if none has one.
func (all eventList) commonError() *Event {
	for _, same := range all.commonest(rootErrorOf) {
		if same[0].Err != "" {
			return same[0]
		}
	}
	return nil
}

// groups sorts events by the value of a field. The groups are in the order of their first events.
func (all eventList) groups(field func(*Event) string) (groups []eventList) {
	const few = 8 // values, among which a search is faster than a map
	first := make([]string, 0, few)
	index := map[string]int{}
	for _, e := range all {
		value := field(e)
		i := slices.Index(first, value)
		known := i >= 0
		if !known {
			i, known = index[value]
		}

		if !known {
			i = len(groups)
			groups = append(groups, nil)
			if i < few {
				first = append(first, value)
			} else {
				index[value] = i
			}
		}
		groups[i] = append(groups[i], e)
	}
	return groups
}

// maxGroups is how many different errors of one kind are told.
const maxGroups = 3

func (all eventList) commonest(field func(*Event) string) []eventList {
	return all.largest(maxGroups, field)
}

// largest returns the n groups with the most lines.
func (all eventList) largest(n int, field func(*Event) string) []eventList {
	groups := all.groups(field)
	lines := map[*Event]int{} // by the first event
	for _, group := range groups {
		lines[group[0]] = group.lines()
	}
	slices.SortStableFunc(groups, func(a, b eventList) int { return lines[b[0]] - lines[a[0]] })
	return groups[:min(len(groups), n)]
}

func (all eventList) firstOfEach(field func(*Event) string) (firsts eventList) {
	for _, group := range all.groups(field) {
		firsts = append(firsts, group[0])
	}
	return firsts
}

func inOrder(a, b *Event) int { return cmp.Compare(a.order, b.order) }
