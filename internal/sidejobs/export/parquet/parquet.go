// Package parquet writes a table as a file of Apache Parquet, compressed with zstd.
//
// Only this package imports the Parquet library, and only the command line imports this package.
package parquet

import (
	"cmp"
	"io"
	"slices"

	"github.com/parquet-go/parquet-go"

	"raftscope/internal/sidejobs/export/table"
)

const (
	// A row group stays in memory until it has this many rows, or this many bytes of text.
	groupRowsMax = 1 << 16
	groupTextMax = 8 << 20

	// batchLen is how many rows the library gets at once. It is much slower with single rows.
	batchLen = 64
)

type tableEncoder struct {
	w       *parquet.GenericWriter[any]
	columns []table.Column

	batch  []parquet.Row
	values []parquet.Value // of the batch
	texts  []byte          // of the batch

	groupRows, groupText int
}

// New returns an encoder that writes to w. It fails with the errors of w.
func New(w io.Writer, t table.Table) table.Encoder {
	pages := parquet.DataPageVersion(1) // more programs can read it than version 2
	return &tableEncoder{columns: t.Columns, w: parquet.NewGenericWriter[any](w, schema(t), parquet.Compression(&parquet.Zstd), pages)}
}

func (e *tableEncoder) Row(row []table.Value) error {
	for i, v := range row {
		e.values = append(e.values, e.value(i, v))
		e.groupText += len(v.Text)
	}
	e.batch = append(e.batch, e.values[len(e.values)-len(row):])
	if e.groupRows++; e.groupRows == groupRowsMax || e.groupText >= groupTextMax {
		e.groupRows, e.groupText = 0, 0
		return cmp.Or(e.writeBatch(), e.w.Flush())
	}
	if len(e.batch) == batchLen {
		return e.writeBatch()
	}
	return nil
}

func (e *tableEncoder) End() error { return cmp.Or(e.writeBatch(), e.w.Close()) }

func (e *tableEncoder) writeBatch() error {
	_, err := e.w.WriteRows(e.batch)
	e.batch, e.values, e.texts = e.batch[:0], e.values[:0], e.texts[:0]
	return err
}

func (e *tableEncoder) value(column int, v table.Value) parquet.Value {
	const null, defined = 0, 1 // the definition levels of an optional column
	switch typ := e.columns[column].Type; {
	case !v.Valid:
		return parquet.NullValue().Level(0, null, column)
	case typ == table.Text:
		e.texts = append(e.texts, v.Text...)
		return parquet.ByteArrayValue(e.texts[len(e.texts)-len(v.Text):]).Level(0, defined, column)
	case typ == table.Bool:
		return parquet.BooleanValue(v.Num != 0).Level(0, defined, column)
	}
	return parquet.Int64Value(v.Num).Level(0, defined, column)
}

func schema(t table.Table) *parquet.Schema {
	group, position := parquet.Group{}, map[string]int{}
	for i, c := range t.Columns {
		group[c.Name], position[c.Name] = parquet.Optional(leaf(c.Type)), i
	}
	fields := group.Fields()
	slices.SortFunc(fields, func(a, b parquet.Field) int { return position[a.Name()] - position[b.Name()] })
	return parquet.NewSchema(t.Name, orderedGroup{group, fields})
}

func leaf(t table.Type) parquet.Node {
	switch t {
	case table.Text:
		return parquet.Encoded(parquet.String(), &parquet.RLEDictionary)
	case table.Bool:
		return parquet.Leaf(parquet.BooleanType)
	case table.Time:
		return parquet.Timestamp(parquet.Microsecond)
	}
	return parquet.Int(64)
}

// orderedGroup keeps the order of the columns. A parquet.Group sorts them by name.
type orderedGroup struct {
	parquet.Group
	fields []parquet.Field
}

func (g orderedGroup) Fields() []parquet.Field { return g.fields }
