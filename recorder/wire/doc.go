// Package wire encodes and decodes recordings. The pipe between the cluster's
// process and the session uses the same format. Package recorder writes it, and
// package replay/frames reads it. Decoding trusts no input and enforces limits.
//
// A stream is one header, followed by frames. Fixed-size numbers are little
// endian. "uvarint" and "varint" are those of encoding/binary. A string is a
// uvarint length and that many bytes. CRC is CRC-32C (Castagnoli).
//
// # Header
//
//	 0               8     10    12         16
//	+---------------+-----+-----+----------+--------------+----------+
//	| magic         | ver | 0   | length   | body         | CRC      |
//	| 89 R S C      | u16 | u16 | of body  | length bytes | of all   |
//	| 0D 0A 1A 0A   |     |     | u32      |              | before it|
//	+---------------+-----+-----+----------+--------------+----------+
//
// The magic detects transfers that change line ends or drop the eighth bit.
// The body has these fields:
//
//   - seed (u64)
//   - UTC time of event 0 (i64, nanoseconds since 1970)
//   - number of versions (uvarint), and the name and value of each (strings,
//     sorted by name)
//   - which part of the payload is kept (string; missing if everything is)
//
// Readers ignore the bytes after these: later versions may add fields.
//
// # Frame
//
//	 0      4        8      9      10    12      16         20
//	+------+--------+------+------+-----+-------+----------+---------+
//	| F5 R | length | kind | com- | 0   | count | unpacked | strings |
//	| S F  | u32    | u8   | pr.  | u16 | u32   | u32      | u32     |
//	+------+--------+------+------+-----+-------+----------+---------+
//	 20 is strings; then
//	 24       32        40       48         52        56
//	+--------+---------+--------+----------+---------+-------------+
//	| first  | from    | to     | CRC of   | CRC of  | payload     |
//	| seq    | time    | time   | payload  | 0..51   | length bytes|
//	| u64    | i64     | i64    | u32      | u32     |             |
//	+--------+---------+--------+----------+---------+-------------+
//
// The header has a CRC of its own. So if only the payload is damaged, a reader
// can skip exactly this frame, and knows which events are missing. If the header
// is damaged, the reader looks for the next magic with a valid header.
//
// length is the size of the payload in the stream, and unpacked its size after
// decompression. Compression 0 means none, so both are equal, and 1 means one
// zstd frame. count is the number of events, kinds or index entries. The headers
// alone are enough to rebuild an index.
//
// A file that was closed ends with its index frames and one end frame. The last
// bytes of the end frame are its length. docs/formats/recordings.md describes these frames,
// and everything else that you need to write a reader in another language.
//
// # Payload of an events frame
//
// First comes the string table. Its strings are numbered from 1, and 0 is the
// empty string, which is not stored. Then come the rows, one per event:
//
//	head     u8       bits 0..3 type, 15: the type follows
//	                  bits 4..7: time, place, machine or mask is present
//	[type]   u8
//	[mask]   u8       which of the last fields are present; without it, the usual ones of the type
//	wall     varint   difference to the previous row, at first to 0
//	[time]   varint   difference to the previous row, at first to the frame's from
//	[place]  uvarint string, uvarint life
//	[machine] varint  difference to the previous row, at first to 0
//	[due]    varint   difference to this row's time      mask bit 0
//	[states] u8 u8    from, state                        mask bit 1
//	[other]  varint   difference to this row's machine   mask bit 2
//	[kind]   uvarint  string                             mask bit 3
//	[key]    uvarint  string                             mask bit 4
//	[text]   uvarint  string                             mask bit 5
//	[num]    varint                                      mask bit 6
//	         (nothing) the value is text                 mask bit 7
//
// The rows have the sequence numbers first, first+1 and so on. from is the time of
// the first row, which no other row precedes. to is the time of the latest row.
//
// # Payload of a kinds frame
//
// A record for each kind. It has a uvarint length, name and doc (strings), the
// number of states (uvarint), and a record for each state. That has a uvarint
// length, name and doc (strings), flags (u8), the number of next states (uvarint),
// their names, and unreached (string). Readers ignore further bytes at the end of a
// record: later versions may add fields.
//
// # Payload of a status frame
//
// Only the two ends of a pipe know its format.
package wire
