package kv

import (
	"bytes"
	"errors"
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftscope/sm/catalog"
)

// Op is what a write set does to its key.
type Op string

// The operations of a write set. The leader computes the result of incr, cas and append, and the
// log gets an OpSet. In the same way, dqlite replicates changed pages and not SQL. OpAdd is like a
// statement of rqlite: each node computes the result, so it must be applied exactly once.
const (
	OpSet Op = "set"
	OpDel Op = "del"
	OpAdd Op = "add"
)

// WriteSet is the effect of a write, as it is in the log.
type WriteSet struct {
	Op    Op
	Key   string
	Value string // the new value, or the decimal number to add
}

// ErrWriteSet is wrapped by every error of Decode.
var ErrWriteSet = errors.New("not a write set")

// Encode returns the write set as one line of text. Each call returns new memory, because the probe
// finds an entry's call by the address of these bytes.
func (w WriteSet) Encode() []byte {
	if w.Op == OpDel {
		return []byte(string(w.Op) + " " + strconv.Quote(w.Key))
	}
	return []byte(string(w.Op) + " " + strconv.Quote(w.Key) + " " + strconv.Quote(w.Value))
}

// String shows the write set as a label: "set x=1", "add n 1". If a text is too long to be shown,
// a hash follows, so that two write sets with the same label are the same.
func (w WriteSet) String() string {
	s := string(w.Op) + " " + Show(w.Key)
	switch w.Op {
	case OpSet:
		s += "=" + Show(w.Value)
	case OpAdd:
		s += " " + Show(w.Value)
	}
	if Clipped(w.Key) || Clipped(w.Value) {
		s += " #" + Sum(string(w.Encode()))
	}
	return s
}

// showMax is how many bytes of a key or value a label shows.
const showMax = 60

// None is what a read shows if the key does not exist.
const None = catalog.ResultNone

// Show returns a key or a value for a label. It is quoted if necessary, and clipped if it is long.
// Different texts look different, and anything that is not clipped can be parsed again. Package
// history relies on that.
func Show(s string) string {
	rest := ""
	if Clipped(s) {
		s, rest = strings.ToValidUTF8(s[:showMax], ""), fmt.Sprintf("...(%d B)", len(s))
	}
	if s == "" || s == None || strings.Contains(s, "...(") || strings.ContainsFunc(s, needsQuotes) {
		s = strconv.Quote(s)
	}
	return s + rest
}

func needsQuotes(r rune) bool {
	return r == ' ' || r == '"' || r == '\\' || !unicode.IsGraphic(r) || r == utf8.RuneError
}

// Clipped reports whether Show shows only the beginning of s.
func Clipped(s string) bool { return len(s) > showMax }

// Sum returns a 64-bit hash of a value, as 16 hex digits. It tells clipped values apart.
func Sum(s string) string {
	h := fnv.New64a()
	h.Write([]byte(s))
	return fmt.Sprintf("%016x", h.Sum64())
}

// Decode parses what Encode wrote.
func Decode(data []byte) (WriteSet, error) {
	const opMax = 16 // so that the large commands of other applications are not copied
	if len(data) > opMax && !bytes.Contains(data[:opMax], []byte(` "`)) {
		return WriteSet{}, fmt.Errorf("%w: it does not begin with an operation and a key", ErrWriteSet)
	}
	op, rest, _ := strings.Cut(string(data), " ")
	key, rest, err := unquote(rest)
	if err != nil {
		return WriteSet{}, fmt.Errorf("%w: key: %w", ErrWriteSet, err)
	}
	w := WriteSet{Op: Op(op), Key: key}
	switch w.Op {
	case OpSet, OpAdd:
		if w.Value, rest, err = unquote(strings.TrimPrefix(rest, " ")); err != nil {
			return WriteSet{}, fmt.Errorf("%w: value: %w", ErrWriteSet, err)
		}
	case OpDel:
	default:
		return WriteSet{}, fmt.Errorf("%w: operation %q, expected set, del or add", ErrWriteSet, op)
	}
	if rest != "" {
		return WriteSet{}, fmt.Errorf("%w: %d bytes too many", ErrWriteSet, len(rest))
	}
	return w, nil
}

func unquote(s string) (value, rest string, err error) {
	quoted, err := strconv.QuotedPrefix(s)
	if err != nil {
		return "", "", err
	}
	value, err = strconv.Unquote(quoted)
	return value, s[len(quoted):], err
}
