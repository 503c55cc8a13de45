package latency

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
)

// Legend returns a line for each fault rule that a text mentions by its number: "rule 2: delay disk n3 by=20ms".
func Legend(v replay.View, text string) (lines []string) {
	var numbers []int
	for _, rest := range strings.Split(text, "rule")[1:] {
		rest = strings.TrimLeft(rest, " \n") // the text may be wrapped
		digits := len(rest) - len(strings.TrimLeft(rest, "0123456789"))
		if n, err := strconv.Atoi(rest[:digits]); err == nil {
			numbers = append(numbers, n)
		}
	}
	if len(numbers) == 0 {
		return nil
	}
	slices.Sort(numbers)
	rules := facts.Rules(v)
	for _, n := range slices.Compact(numbers) {
		if n >= 1 && n <= len(rules) {
			lines = append(lines, "rule "+strconv.Itoa(n)+": "+human.Clean(human.Clip(v.Timeline().Event(int(rules[n-1])).Text, 3*labelMax)))
		}
	}
	return lines
}
