// Package keysearch defines the search text key:KEY, which finds the writes of exactly one key.
package keysearch

import (
	"strconv"
	"strings"
)

const prefix = "key:"

// For returns the text that finds the writes of a key.
func For(key string) string { return prefix + key }

// Key returns the key that a text asks for. ok is false for all other texts.
func Key(text string) (key string, ok bool) {
	key, ok = strings.CutPrefix(text, prefix)
	return key, ok && key != ""
}

// Written returns the key among the Args of a catalog.Request. They begin with it, in quotes if it contains a space.
func Written(args string) string {
	if quoted, err := strconv.QuotedPrefix(args); err == nil && quoted[0] == '"' {
		key, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it
		return key
	}
	key, _, _ := strings.Cut(args, " ")
	return key
}
