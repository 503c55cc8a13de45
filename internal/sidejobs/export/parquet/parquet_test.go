package parquet

import (
	"encoding/hex"
	"errors"
	"io"
	"math/rand/v2"
	"testing"

	"raftscope/internal/sidejobs/export/table"
)

// The tests in internal/testing/readback check the format itself, with DuckDB.

// full is a writer on a full disk.
type full struct{}

func (full) Write([]byte) (int, error) { return 0, io.ErrShortWrite }

func TestRowGroupsBoundTheMemory(t *testing.T) {
	for length, want := range map[int]int{8: groupRowsMax, groupTextMax / 8: 8} {
		e, random := New(full{}, table.Table{Columns: []table.Column{{Name: "s"}}}), rand.NewChaCha8([32]byte{})
		text := make([]byte, length/2) // random, so that the result does not fit into the library's buffer
		var err error
		rows := 0
		for ; err == nil && rows <= want; rows++ {
			random.Read(text)
			err = e.Row([]table.Value{{Valid: true, Text: hex.EncodeToString(text)}})
		}
		if rows != want || !errors.Is(err, io.ErrShortWrite) {
			t.Errorf("texts of %d bytes: got %v after %d rows, want the first write after %d", length, err, rows, want)
		}
	}
}
