// Package magic tells the format of a file from its first bytes. It serves package input, and the search of data folders.
package magic

import (
	"archive/tar"
	"bytes"

	"raftscope/internal/stores/boltfile"
	"raftscope/internal/stores/walfile"
	"raftscope/recorder/wire"
)

// Format is a binary format.
type Format int

// The formats.
const (
	Unknown Format = iota // which includes text
	Recording
	ServerRecording
	Bolt
	SQLite
	Segment    // of raft-wal
	Compressed // in a way that package archive reads
	Tar
	Zip
	Packed    // other archives and compressions
	Journal   // of systemd
	Unrelated // it cannot have a server's data
)

// Size is how many bytes Of looks at.
const Size = 4096

// IsZstd reports whether a file begins with a zstd frame. That can be a skippable one, as pzstd writes (RFC 8878, 3.1.2).
func IsZstd(begin []byte) bool {
	isSkippable := len(begin) >= 4 && begin[0]&0xf0 == 0x50 && string(begin[1:4]) == "\x2a\x4d\x18"
	return isSkippable || bytes.HasPrefix(begin, []byte("\x28\xb5\x2f\xfd"))
}

// Of returns the format of a file that begins with these bytes, and a noun phrase for it, like "a gzip file".
func Of(begin []byte) (format Format, what string) {
	if IsZstd(begin) {
		return Compressed, "a zstd file"
	}
	for _, s := range []struct {
		at          int
		magic, what string
		format      Format
	}{
		{0, wire.ServerMagic, "a recording", ServerRecording},
		{0, wire.Magic, "a recording", Recording},
		{0, "SQLite format 3\x00", "an SQLite database", SQLite},
		{0, "\x37\x7f\x06\x82", "the write-ahead log of an SQLite database", SQLite},
		{0, "\x37\x7f\x06\x83", "the write-ahead log of an SQLite database", SQLite},
		{0, walfile.Magic, "a segment of raft-wal without its wal-meta.db", Segment},
		{0, "\x1f\x8b", "a gzip file", Compressed},
		{0, "PK\x03\x04", "a zip archive", Zip},
		{0, "\xfd7zXZ\x00", "an xz file", Packed},
		{4, "1AY&SY", "a bzip2 file", Compressed},
		{0, "\x04\x22\x4d\x18", "an lz4 file", Packed},
		{0, "7z\xbc\xaf\x27\x1c", "a 7z archive", Packed},
		{0, "Rar!\x1a\x07", "a rar archive", Packed},
		{0, "LPKSHHRH", "a journal of systemd", Journal},
		{0, "\x7fELF", "a program", Unrelated},
		{0, "\x89PNG", "a picture", Unrelated},
		{257, "ustar", "a tar archive", Tar},
	} {
		if len(begin) > s.at && bytes.HasPrefix(begin[s.at:], []byte(s.magic)) {
			return s.format, s.what
		}
	}
	if boltfile.IsDatabase(begin) {
		return Bolt, "a bbolt database"
	}
	// The format v7 and the label of tar -V lack the word "ustar", but each header has a checksum.
	if header, _ := tar.NewReader(bytes.NewReader(begin)).Next(); header != nil {
		return Tar, "a tar archive"
	}
	return Unknown, ""
}
