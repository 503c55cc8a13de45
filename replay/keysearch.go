package replay

import (
	"strconv"
	"strings"
)

// The search text key:KEY finds the writes of exactly one key.

const keyPrefix = "key:"

// KeySearch returns the text that finds the writes of a key.
func KeySearch(key string) string { return keyPrefix + key }

// SearchedKey returns the key that a text asks for. ok is false for all other texts.
func SearchedKey(text string) (key string, ok bool) {
	key, ok = strings.CutPrefix(text, keyPrefix)
	return key, ok && key != ""
}

// WrittenKey returns the key among the Args of a catalog.Request. They begin with it, in quotes if it contains a space.
func WrittenKey(args string) string {
	if quoted, err := strconv.QuotedPrefix(args); err == nil && quoted[0] == '"' {
		key, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it
		return key
	}
	key, _, _ := strings.Cut(args, " ")
	return key
}
