package parquet

import (
	"errors"
	"io"
	"strconv"
	"strings"
	"testing"

	"raftscope/export/table"
)

// The tests in export/readback check the format itself, with DuckDB.

// full is a writer on a full disk.
type full struct{}

func (full) Write([]byte) (int, error) { return 0, io.ErrShortWrite }

func TestRowGroupsBoundTheMemory(t *testing.T) {
	for length, want := range map[int]int{1: groupRowsMax, groupTextMax / 8: 8} {
		e, text := New(full{}, table.Table{Columns: []table.Column{{Name: "s"}}}), strings.Repeat("x", length)
		var err error
		rows := 0
		for ; err == nil && rows <= want; rows++ {
			err = e.Row([]table.Value{{Valid: true, Text: text + strconv.Itoa(rows)}})
		}
		if rows != want || !errors.Is(err, io.ErrShortWrite) {
			t.Errorf("texts of %d bytes: got %v after %d rows, want the first write after %d", length, err, rows, want)
		}
	}
}
