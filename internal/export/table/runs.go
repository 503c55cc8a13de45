package table

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

func runFields() []field[*facts] {
	return []field[*facts]{
		{"run", Text, func(f *facts) Value { return f.key }},
		{"name", Text, func(f *facts) Value { return text(f.Name) }},
		{"seed", Text, seed},
		{"start_utc", Time, func(f *facts) Value { return f.date(0) }},
		{"duration_ns", Int, func(f *facts) Value { return number(f.now) }},
		{"event_count", Int, func(f *facts) Value { return unsigned(f.events) }},
		{"machine_count", Int, func(f *facts) Value { return unsigned(f.machines) }},
		{"link_count", Int, func(f *facts) Value { return unsigned(f.links) }},
		{"lost_events", Int, func(f *facts) Value { return unsigned(f.Lost) }},
		{"complete", Bool, func(f *facts) Value { return flag(f.Complete) }},
		{"digest", Text, func(f *facts) Value { return when(f.Digest != 0, text(f.Digest.String())) }},
		{"versions", Text, versions},
	}
}

// seed is a text, because SQL has no unsigned numbers. A run that was not simulated has a zero there, and no version of raft.
func seed(f *facts) Value {
	return when(f.Header.Seed != 0 || f.Header.Versions["github.com/hashicorp/raft"] != "", text(strconv.FormatUint(f.Header.Seed, 10)))
}

func versions(f *facts) Value {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(f.Header.Versions)) {
		all = append(all, name+"="+f.Header.Versions[name])
	}
	return text(strings.Join(all, ", "))
}
