// Package parquet writes a table as a file of Apache Parquet.
//
// It only writes what package table needs: flat columns that can be NULL, in the oldest encodings, compressed with zstd.
//
//	file       "PAR1", row groups, footer, length of the footer (4 bytes), "PAR1"
//	row group  a chunk for each column
//	chunk      a dictionary page if it has texts, and one data page
//	page       header, compressed body
//
// The footer and the headers are Thrift structs. The names and numbers of their fields are from parquet.thrift, and the encodings are
// from Encodings.md, both in github.com/apache/parquet-format.
//
// A library would add its dependencies to every program that records its servers, because they require this module. The tests in
// export/readback read the files with DuckDB.
package parquet

import (
	"encoding/binary"
	"hash/crc32"
	"io"

	"github.com/klauspost/compress/zstd"

	"raftscope/export/table"
)

const (
	magic = "PAR1"

	// A row group stays in memory until it has this many rows, or this many bytes of different texts.
	groupRowsMax = 1 << 16 // so a position in a dictionary fits into 2 bytes
	groupTextMax = 4 << 20
)

// The numbers of Parquet's enums.
const (
	typeBoolean, typeInt64, typeByteArray          = 0, 2, 6 // Type
	convertedUTF8, convertedTimestampMicros        = 0, 10   // ConvertedType
	repetitionOptional                             = 1       // FieldRepetitionType
	encodingPlain, encodingRLE, encodingDictionary = 0, 3, 8 // Encoding
	codecZstd                                      = 6       // CompressionCodec
	pageData, pageDictionary                       = 0, 2    // PageType
)

type encoder struct {
	w       io.Writer
	zstd    *zstd.Encoder
	columns []column

	rows    int      // in the current row group
	total   int64    // rows in the groups
	groups  []thrift // a RowGroup for each one that is written
	written int64
	out     []byte // not yet written
	body    []byte // reused for each page
	packed  []byte // the same, compressed
}

// New returns an encoder that writes to w. It fails with the errors of w.
func New(w io.Writer, t table.Table) table.Encoder {
	// This only fails for invalid options.
	z, _ := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(1<<19))
	e := &encoder{w: w, zstd: z, out: []byte(magic)}
	for _, c := range t.Columns {
		e.columns = append(e.columns, column{Column: c, positions: map[string]int64{}})
	}
	return e
}

func (e *encoder) Row(row []table.Value) error {
	text := 0
	for i, v := range row {
		e.columns[i].add(e.rows, v)
		text += len(e.columns[i].dictionary)
	}
	if e.rows++; e.rows < groupRowsMax && text < groupTextMax {
		return nil
	}
	e.appendGroup()
	return e.flush()
}

func (e *encoder) End() error {
	if e.rows > 0 {
		e.appendGroup()
	}
	footer := e.footer()
	e.out = append(binary.LittleEndian.AppendUint32(append(e.out, footer...), uint32(len(footer))), magic...)
	return e.flush()
}

func (e *encoder) flush() error {
	_, err := e.w.Write(e.out)
	e.written, e.out = e.written+int64(len(e.out)), e.out[:0]
	return err
}

// offset returns where in the file the next byte goes.
func (e *encoder) offset() int64 { return e.written + int64(len(e.out)) }

func (e *encoder) appendGroup() {
	var chunks []thrift
	var size int64
	for i := range e.columns {
		chunk, n := e.appendChunk(&e.columns[i])
		chunks, size = append(chunks, chunk), size+n
		e.columns[i].reset()
	}
	e.groups = append(e.groups, thrift{}.
		structs(1, chunks...). // columns
		i64(2, size).          // total_byte_size
		i64(3, int64(e.rows))) // num_rows
	e.total, e.rows = e.total+int64(e.rows), 0
}

// appendChunk appends the pages of a column. It returns a ColumnChunk, and their size without compression.
func (e *encoder) appendChunk(c *column) (chunk thrift, size int64) {
	start, encoding, encodings := e.offset(), encodingPlain, []int{encodingPlain, encodingRLE}
	if len(c.dictionary) > 0 {
		encoding, encodings = encodingDictionary, append(encodings, encodingDictionary)
		size += e.appendPage(pageDictionary, c.dictionary, 7, thrift{}. // dictionary_page_header
										i32(1, len(c.positions)). // num_values
										i32(2, encodingPlain))    // encoding
	}
	data := e.offset()
	e.body = c.appendData(e.body[:0])
	size += e.appendPage(pageData, e.body, 5, thrift{}. // data_page_header
								i32(1, e.rows).      // num_values
								i32(2, encoding).    // encoding
								i32(3, encodingRLE). // definition_level_encoding
								i32(4, encodingRLE)) // repetition_level_encoding
	meta := thrift{}.
		i32(1, c.physical()).     // type
		i32s(2, encodings...).    // encodings
		texts(3, c.Name).         // path_in_schema
		i32(4, codecZstd).        // codec
		i64(5, int64(e.rows)).    // num_values
		i64(6, size).             // total_uncompressed_size
		i64(7, e.offset()-start). // total_compressed_size
		i64(9, data)              // data_page_offset
	if data > start {
		meta = meta.i64(11, start) // dictionary_page_offset
	}
	meta = meta.nested(12, c.statistics(e.rows))
	return thrift{}.i64(2, 0).nested(3, meta), size // file_offset is required, but unused
}

// appendPage appends a PageHeader that has details in the field id, and the body. It returns their size without compression.
func (e *encoder) appendPage(pageType int, body []byte, id byte, details thrift) int64 {
	e.packed = e.zstd.EncodeAll(body, e.packed[:0])
	header := thrift{}.
		i32(1, pageType).                                 // type
		i32(2, len(body)).                                // uncompressed_page_size
		i32(3, len(e.packed)).                            // compressed_page_size
		i32(4, int(int32(crc32.ChecksumIEEE(e.packed)))). // crc
		nested(id, details).end()
	e.out = append(append(e.out, header...), e.packed...)
	return int64(len(header) + len(body))
}

// footer returns the FileMetaData.
func (e *encoder) footer() []byte {
	schema := []thrift{thrift{}.text(4, "schema").i32(5, len(e.columns))} // name, num_children
	var orders []thrift
	for i := range e.columns {
		schema = append(schema, e.columns[i].schema())
		orders = append(orders, thrift{}.nested(1, thrift{})) // TYPE_ORDER; without it, readers ignore the statistics
	}
	return thrift{}.
		i32(1, 1).                      // version
		structs(2, schema...).          // schema
		i64(3, e.total).                // num_rows
		structs(4, e.groups...).        // row_groups
		text(6, "raftscope version 1"). // created_by; readers use it to work around known bugs
		structs(7, orders...).          // column_orders
		end()
}
