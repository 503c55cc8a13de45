package table

import (
	"math"

	"raftscope/internal/base/human"
)

// Table describes a table.
type Table struct {
	Name    string
	Columns []Column
}

// Column describes a column. Any column can be NULL.
type Column struct {
	Name string
	Type Type
}

// Type is the type of a column.
type Type uint8

// The types, and how a [Value] holds them.
const (
	Text Type = iota // Text is UTF-8 without control characters, and never empty
	Int              // Num
	Bool             // Num is 0 or 1
	Time             // Num is microseconds since 1970 in UTC, because Spark does not read nanoseconds
)

// Value is a cell. The zero Value is NULL.
type Value struct {
	Valid bool
	Num   int64
	Text  string
}

// Encoder writes one table. After an error, it gets no more calls.
type Encoder interface {
	// Row gets a value for each column. It must not keep the slice. A text can share its memory with a whole frame.
	Row([]Value) error
	// End comes last. It writes what is still buffered, but closes nothing.
	End() error
}

// text returns NULL for an empty text, because programs that read CSV cannot tell them apart.
func text(s string) Value {
	s = human.Clean(s)
	return Value{Valid: s != "", Text: s}
}

func number[N ~int64](n N) Value { return Value{Valid: true, Num: int64(n)} }

// unsigned returns NULL if a number does not fit. Only a forged recording has such numbers.
func unsigned[N ~uint64](n N) Value {
	if n > math.MaxInt64 {
		return Value{}
	}
	return number(int64(n))
}

func flag(b bool) Value {
	if b {
		return Value{Valid: true, Num: 1}
	}
	return Value{Valid: true}
}

// nullUnless returns NULL unless a value applies.
func nullUnless(applies bool, v Value) Value {
	if !applies {
		return Value{}
	}
	return v
}
