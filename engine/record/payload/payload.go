// Package payload turns the commands and answers of a test into short texts and hashes. It runs inside the user's test.
//
// The recorder only sees an answer after FSM.Apply has released its locks. By then, other goroutines may write to whatever a pointer,
// slice or map in it refers to. So by default, this package calls no method of the user's types. It only reads the copy in the
// interface value, and strings, which nobody can change. [Mode.ErrorIn] makes one exception.
package payload

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"os"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Env is the environment variable with the Mode.
const Env = "RAFTSCOPE_PAYLOAD"

// Mode says how much a test records.
type Mode uint8

// The modes.
const (
	Off  Mode = iota
	On        // what is safe to read
	Deep      // also what answers refer to, and the text of the user's errors: no other goroutine changes these
)

// FromEnv returns the mode that the user has chosen. With an error, it is Off.
func FromEnv() (Mode, error) {
	switch value := os.Getenv(Env); value {
	case "", "on":
		return On, nil
	case "off":
		return Off, nil
	case "deep":
		return Deep, nil
	default:
		return Off, fmt.Errorf("%s is %.40q, expected on, off or deep", Env, value)
	}
}

// The longest texts, in bytes.
const (
	commandMax = 128
	answerMax  = 256
)

const ellipsis = "…"

// Command returns the beginning of a command as printable text. It is quoted, so that no reader takes it for one of raftscope's own
// labels. A JSON object needs no quotes for that.
func Command(data []byte) string {
	head := string(data[:min(len(data), 2*commandMax)])
	if text := shorten(strings.TrimSuffix(head, "\n"), commandMax); strings.HasPrefix(text, `{"`) && isPrintable(text) {
		return text
	}
	return shorten(strconv.Quote(head), commandMax)
}

// Hash returns a checksum of an entry's data, which is never zero. The index is part of it, so that a stripped recording does not
// show which entries are equal.
func Hash(index uint64, data []byte) uint32 {
	return cmp.Or(crc32.Update(uint32(index), crc32.IEEETable, data), 1)
}

func isPrintable(text string) bool {
	return utf8.ValidString(text) && !strings.ContainsFunc(text, func(r rune) bool { return !strconv.IsPrint(r) })
}

// shorten cuts a text to some bytes, between two characters.
func shorten(text string, most int) string {
	if len(text) <= most {
		return text
	}
	end := most - len(ellipsis)
	for end > 0 && !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + ellipsis
}
