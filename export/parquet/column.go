package parquet

import (
	"encoding/binary"
	"maps"
	"slices"
	"strings"

	"raftscope/export/table"
)

// boundMax is the length of the longest text in statistics. They stay in memory until the end.
const boundMax = 64

// column holds the values of one column in the current row group.
type column struct {
	table.Column
	valid  []byte  // a bit for each row
	values []int64 // of the valid rows; for a text, its position in the dictionary

	dictionary []byte // the body of its page: each text once, after its length
	positions  map[string]int64
	last       string // saves a lookup if the same text comes again
}

func (c *column) add(row int, v table.Value) {
	c.valid = appendBit(c.valid, row, v.Valid)
	switch {
	case !v.Valid:
	case c.Type != table.Text:
		c.values = append(c.values, v.Num)
	case v.Text == c.last && len(c.values) > 0:
		c.values = append(c.values, c.values[len(c.values)-1])
	default:
		position, known := c.positions[v.Text]
		if !known {
			position = int64(len(c.positions))
			c.positions[strings.Clone(v.Text)] = position // it can be a part of a large frame
			c.dictionary = append(binary.LittleEndian.AppendUint32(c.dictionary, uint32(len(v.Text))), v.Text...)
		}
		c.values, c.last = append(c.values, position), v.Text
	}
}

func (c *column) reset() {
	c.valid, c.values, c.dictionary = c.valid[:0], c.values[:0], c.dictionary[:0]
	clear(c.positions)
}

// appendData appends the body of a data page: which rows are valid, and their values.
func (c *column) appendData(b []byte) []byte {
	run := appendRunHeader(nil, len(c.valid))
	b = binary.LittleEndian.AppendUint32(b, uint32(len(run)+len(c.valid)))
	b = append(append(b, run...), c.valid...)
	if len(c.dictionary) > 0 {
		return c.appendPositions(b)
	}
	for i, v := range c.values {
		if c.Type == table.Bool {
			b = appendBit(b, i, v != 0)
		} else {
			b = binary.LittleEndian.AppendUint64(b, uint64(v))
		}
	}
	return b
}

// appendPositions uses whole bytes, although fewer bits would do. That way zstd finds the repetitions.
func (c *column) appendPositions(b []byte) []byte {
	width, groups := 1, (len(c.values)+7)/8
	if len(c.positions) > 1<<8 {
		width = 2
	}
	b = appendRunHeader(append(b, byte(8*width)), groups)
	for _, v := range c.values {
		if b = append(b, byte(v)); width == 2 {
			b = append(b, byte(v>>8))
		}
	}
	return append(b, make([]byte, (8*groups-len(c.values))*width)...)
}

// appendRunHeader begins a bit-packed run of the hybrid encoding. The run has groups of 8 values.
func appendRunHeader(b []byte, groups int) []byte {
	return binary.AppendUvarint(b, uint64(groups)<<1|1)
}

// appendBit appends bit i of a list. The lowest bit of a byte comes first.
func appendBit(b []byte, i int, set bool) []byte {
	if i%8 == 0 {
		b = append(b, 0)
	}
	if set {
		b[len(b)-1] |= 1 << (i % 8)
	}
	return b
}

// statistics returns the Statistics that let a query skip a row group.
func (c *column) statistics(rows int) thrift {
	s := thrift{}.i64(3, int64(rows-len(c.values))) // null_count
	var low, high string
	switch {
	case len(c.values) == 0 || c.Type == table.Bool:
		return s
	case c.Type == table.Text:
		texts := slices.Collect(maps.Keys(c.positions))
		low, high = slices.Min(texts), slices.Max(texts)
	default:
		low = string(binary.LittleEndian.AppendUint64(nil, uint64(slices.Min(c.values))))
		high = string(binary.LittleEndian.AppendUint64(nil, uint64(slices.Max(c.values))))
	}
	if max(len(low), len(high)) > boundMax {
		return s
	}
	return s.text(5, high).text(6, low) // max_value, min_value
}

// physical returns how the values are stored.
func (c *column) physical() int {
	switch c.Type {
	case table.Text:
		return typeByteArray
	case table.Bool:
		return typeBoolean
	}
	return typeInt64
}

// schema returns the SchemaElement. It says twice what the values mean: converted_type for old readers, logicalType for new ones.
func (c *column) schema() thrift {
	s := thrift{}.i32(1, c.physical()).i32(3, repetitionOptional).text(4, c.Name) // type, repetition_type, name
	switch c.Type {
	case table.Text:
		return s.i32(6, convertedUTF8).nested(10, thrift{}.nested(1, thrift{})) // STRING
	case table.Time:
		timestamp := thrift{}.yes(1).nested(2, thrift{}.nested(2, thrift{}))                // isAdjustedToUTC, unit MICROS
		return s.i32(6, convertedTimestampMicros).nested(10, thrift{}.nested(8, timestamp)) // TIMESTAMP
	}
	return s
}
