package serverlog

import (
	"cmp"
	"slices"
	"sort"
	"time"
)

// events are events by time.
type events []*Event

func (all events) where(test func(*Event) bool) (some events) {
	for _, e := range all {
		if test(e) {
			if some = append(some, e); len(some) == 256 { // from here on, append would grow it in small steps
				some = append(make(events, 0, len(all)), some...)
			}
		}
	}
	return some
}

// firstWhere returns nil if no event passes, and so does lastWhere.
func (all events) firstWhere(test func(*Event) bool) *Event {
	if i := slices.IndexFunc(all, test); i >= 0 {
		return all[i]
	}
	return nil
}

func (all events) lastWhere(test func(*Event) bool) *Event {
	for _, e := range slices.Backward(all) {
		if test(e) {
			return e
		}
	}
	return nil
}

func (all events) of(kinds ...Kind) events {
	return all.where(func(e *Event) bool { return slices.Contains(kinds, e.Kind) })
}

func (all events) having(some trait) events {
	return all.where(func(e *Event) bool { return e.is(some) })
}

// untold returns the events that no finding covers yet.
func (all events) untold() events { return all.where(func(e *Event) bool { return !e.told }) }

func (all events) partlyTold() bool {
	return slices.ContainsFunc(all, func(e *Event) bool { return e.told })
}

func (all events) because(reason Reason) events {
	return all.where(func(e *Event) bool { return e.Reason == reason })
}

// during returns the events in a time. One that is thinned must lie within it, or it would count lines that do not.
func (all events) during(from, to time.Time) events {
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
func (all events) after(e *Event) events { return all.from(e.order + 1) }

// before returns the events before an order.
func (all events) before(order int) events { return all[:len(all)-len(all.from(order))] }

// from returns the events from an order on.
func (all events) from(order int) events {
	return all[sort.Search(len(all), func(i int) bool { return all[i].order >= order }):]
}

// first returns nil if there is none, and so does last.
func (all events) first() *Event {
	if len(all) == 0 {
		return nil
	}
	return all[0]
}

func (all events) last() *Event {
	if len(all) == 0 {
		return nil
	}
	return all[len(all)-1]
}

// lines counts the lines that the events stand for.
func (all events) lines() (n int) {
	for _, e := range all {
		n += e.Count
	}
	return n
}

// end returns the time of the last line.
func (all events) end() (t time.Time) {
	for _, e := range all {
		t = later(t, e.Until)
	}
	return t
}

func (all events) duration() time.Duration { return all.end().Sub(all[0].At) }

// names returns the different values of a field, sorted.
func (all events) names(field func(*Event) string) (names []string) {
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
func (all events) commonError() *Event {
	for _, same := range all.commonest(gistOf) {
		if same[0].Err != "" {
			return same[0]
		}
	}
	return nil
}

// groups sorts events by the value of a field. The groups are in the order of their first events.
func (all events) groups(field func(*Event) string) (groups []events) {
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

func (all events) commonest(field func(*Event) string) []events { return all.largest(maxGroups, field) }

// largest returns the n groups with the most lines.
func (all events) largest(n int, field func(*Event) string) []events {
	groups := all.groups(field)
	lines := map[*Event]int{} // by the first event
	for _, group := range groups {
		lines[group[0]] = group.lines()
	}
	slices.SortStableFunc(groups, func(a, b events) int { return lines[b[0]] - lines[a[0]] })
	return groups[:min(len(groups), n)]
}

func (all events) firstOfEach(field func(*Event) string) (firsts events) {
	for _, group := range all.groups(field) {
		firsts = append(firsts, group[0])
	}
	return firsts
}

func inOrder(a, b *Event) int { return cmp.Compare(a.order, b.order) }
