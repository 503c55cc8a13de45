package cluster

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/engine/app"
	"raftscope/engine/kv"
	"raftscope/internal/base/human"
)

func (u *userApp) describe(data []byte) string {
	label, _ := labelOf(u.app, data)
	return label
}

// quotedLabel returns a command as a sentence names it.
func quotedLabel(a *app.App, data []byte) string {
	label, hasQuotes := labelOf(a, data)
	if hasQuotes {
		return label
	}
	return strconv.Quote(label)
}

// labelOf returns the app's label, or else the command itself. A binary one gets quotes and escapes. If the label is clipped,
// a hash tells it from others.
func labelOf(a *app.App, data []byte) (label string, hasQuotes bool) {
	const labelMax = 120
	label = a.Label(data)
	if label == "" {
		label = string(data)
	}

	hasQuotes = isBinary(label)
	if hasQuotes {
		label = strconv.Quote(label)
	}
	label = human.Clean(label)
	if short := human.Clip(label, labelMax); short != label {
		return short + " #" + kv.Sum(string(data))[:8], hasQuotes
	}
	return label, hasQuotes
}

// isBinary reports whether cleaning would drop more than white space, so that different commands would look alike.
func isBinary(s string) bool {
	isDropped := func(r rune) bool { return human.Unsafe(r) && human.Clean(string(r)) != " " }
	return !utf8.ValidString(s) || strings.ContainsFunc(s, isDropped)
}
