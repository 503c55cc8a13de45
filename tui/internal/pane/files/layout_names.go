package files

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/grid"
)

// nameShort is the width of a name if a table has no room for more.
const nameShort = 14

func names(all []*evidence.Server) []string {
	return cellPerRow(all, func(s *evidence.Server) string { return s.Name })
}

// shortNames cuts long names. It keeps the first part in which they differ, if there is one.
func shortNames(all []string) []string {
	longest := 0
	for _, name := range all {
		longest = max(longest, len(name))
	}
	cut := func(from int) []string {
		return cellPerRow(all, func(name string) string {
			if runes := []rune(name); from > 0 && len(runes) > nameShort {
				name = string(grid.Ellipsis) + string(runes[min(from, len(runes)-nameShort+1):])
			}
			return human.Clip(name, nameShort)
		})
	}
	for from := 0; from < min(longest, cellMax); from += nameShort / 2 {
		if short := cut(from); len(slices.Compact(slices.Sorted(slices.Values(short)))) == len(all) {
			return short
		}
	}
	return cut(0)
}

// shortIDs returns the first group of each UUID, and the short form of any other ID.
func shortIDs(all []string) []string {
	return shortNames(cellPerRow(all, func(id string) string {
		if first, _, _ := strings.Cut(id, "-"); len(first) == 8 && len(id) == 36 {
			return first
		}
		return id
	}))
}

// letterOf returns what stands for a server in a column that is too narrow for its name.
func letterOf(server int) string {
	const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz" // more than evidence.ServersMax
	return letters[server:][:1]
}
