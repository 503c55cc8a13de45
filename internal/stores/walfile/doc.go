// Package walfile reads a folder of hashicorp/raft-wal without changing it.
//
// The library cannot do that: when it opens a folder, it deletes segments and repairs the last one.
// This package finds the entries that the library would find. It also verifies every checksum, where
// the library only verifies the last.
//
// The folder has a bbolt database, wal-meta.db, with the stable store and the list of segments.
// Each segment is a file:
//
//	segment  | header | batch | batch | ... | zeros |
//	header   | magic 4 | zeros 4 | first index 8 | ID 8 | codec 8 |
//	batch    | entry frame | entry frame | ... | index frame, if it seals the segment | commit frame |
//	frame    | type 1 | zeros 3 | length 4 | payload, padded to a multiple of 8 |
//	entry    | index | term | type | length | data | length | extensions | time |
//
// A commit frame has the CRC-32C of its batch in place of a length. The first one also covers the header.
// The numbers in an entry are varints, and all others are little-endian. A truncation leaves the
// entries in their segment, and only changes the list. The source is raft-wal v0.4.2.
package walfile
