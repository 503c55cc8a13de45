package serverlog

import (
	"slices"
	"strings"
	"time"

	"raftscope/internal/human"
)

// list returns "a, b and c". It names at most six.
func list(all []string) string {
	if len(all) > 6 {
		all = append(all[:5:5], human.Count(len(all)-5, "other"))
	}
	return human.JoinAnd(all)
}

// offsetText returns "2 s ahead" or "8 h behind".
func offsetText(d time.Duration) string {
	if d < 0 {
		return human.Lasting(-d) + " behind"
	}
	return human.Lasting(d) + " ahead"
}

// sentences joins those that are not empty.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// gist returns the end of an error, where Go puts the cause: "connection refused".
func gist(err string) string {
	if at := strings.LastIndex(err, ": "); at >= 0 && at+2 < len(err) {
		err = err[at+2:]
	}
	return human.Clip(err, 100)
}
