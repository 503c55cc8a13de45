package store

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/stores/archive"
	"raftscope/internal/stores/boltfile"
	"raftscope/internal/stores/magic"
	"raftscope/internal/stores/walfile"
)

// fileKind is what a file is, judging by its contents.
type fileKind int

const (
	kindOther     fileKind = iota // it may have a server's data
	kindUnrelated                 // it cannot
	kindDatabase                  // of a program, without a raft log
	kindArchive                   // tar, compressed tar, or zip
	kindText
	kindFlawed // text that plaintext.CheckHead refuses
	kindPeers
	kindRecording
	kindWALMeta
	kindVault

	// Files of raft-boltdb. It creates both buckets even if a program only uses one.
	kindComplete // entries and a term; or too damaged to tell
	kindLog      // entries, but no term
	kindStable   // a term, but no entries
	kindBlank    // neither
)

func (k fileKind) isRaftBolt() bool { return k >= kindComplete }

// sniffedFile is a file that has been looked at.
type sniffedFile struct {
	path string
	kind fileKind
	what string // a noun phrase, like "a gzip file"
}

const peersSizeMax = 1 << 20

// sniff looks at the beginning of a file.
func sniff(ctx context.Context, path string) (fileKind, string) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return kindOther, unreadable(err)
	case info.Mode()&fs.ModeNamedPipe != 0:
		return kindOther, "a pipe (save it to a file first)"
	case info.Mode()&fs.ModeSocket != 0:
		return kindUnrelated, "a socket"
	case !info.Mode().IsRegular():
		return kindOther, "a device"
	case info.Size() == 0: // files in /proc have size 0 too, and reading them may never end
		return kindUnrelated, "empty"
	}
	begin, err := fsutil.ReadHead(path, magic.Size)
	if err != nil {
		return kindOther, unreadable(err)
	}
	format, what := magic.Of(begin)
	switch format {
	case magic.Recording, magic.ServerRecording:
		return kindRecording, what
	case magic.SQLite:
		return kindDatabase, what
	case magic.Unrelated, magic.Journal:
		return kindUnrelated, what
	case magic.Segment:
		return kindOther, what
	case magic.Tar, magic.Zip:
		if slices.Contains([]string{".xlsx", ".ods", ".docx", ".odt"}, strings.ToLower(filepath.Ext(path))) {
			return kindOther, "an office document (save it as text or CSV first)"
		}
		return kindArchive, what + unpack
	case magic.Packed:
		return kindOther, what + unpack
	case magic.Compressed:
		return sniffCompressed(path, what)
	}
	if db, err := boltfile.Open(path); err == nil { // also finds the second meta page if the first one is lost
		defer db.Close()
		return sniffBolt(ctx, db, path)
	}
	switch {
	case format == magic.Bolt:
		return kindOther, "a bbolt database whose meta pages are damaged"
	case strings.HasSuffix(path, ".sqlite-shm"):
		return kindDatabase, "the shared memory of an SQLite database"
	case isPeers(path, begin) && filepath.Base(path) == "peers.info": // rqlite renames it
		return kindUnrelated, "the peers.json of an earlier recovery"
	case isPeers(path, begin):
		return kindPeers, "a list of peers"
	}
	switch text, what := sniffText(path, "text"); {
	case text != kindOther:
		return text, what
	case len(bytes.Trim(begin, "\x00")) == 0:
		return kindOther, "a file that begins with zeros"
	case isRandom(begin):
		return kindOther, "random bytes, perhaps encrypted"
	}
	return kindOther, "a binary file of an unknown format, or text that is not UTF-8"
}

func unreadable(err error) string { return fmt.Sprintf("unreadable (%v)", fsutil.Reason(err)) }

const unpack = " (unpack it first)"

func sniffCompressed(path, what string) (fileKind, string) {
	begin, _, err := archive.Head(path, magic.Size)
	switch format, _ := magic.Of(begin); {
	case format == magic.Tar && bytes.HasPrefix(begin, []byte(metaName+"\x00")):
		return kindOther, "a backup made by snapshot save, which has no log"
	case format == magic.Tar:
		return kindArchive, "a compressed tar archive" + unpack
	}
	switch text, asText := sniffText(path, "compressed text"); {
	case text != kindOther:
		return text, asText
	case errors.Is(err, archive.ErrWindow):
		return kindOther, what + " that cannot be read: " + err.Error()
	case errors.Is(err, io.ErrUnexpectedEOF):
		return kindOther, what + " that is cut off or damaged"
	case len(begin) == 0:
		return kindOther, what + " that is damaged"
	}
	return kindOther, what + unpack
}

// sniffBolt tells databases apart by their buckets. It only reads a few pages.
func sniffBolt(ctx context.Context, db *boltfile.File, path string) (fileKind, string) {
	const whatRaft = "a database of raft-boltdb"
	for _, state := range db.States() {
		var damage error
		peek := func(bucket, from string) (exists bool, key string) {
			err := state.Range(ctx, bucket, []byte(from), func(k, _ []byte) bool { key = string(k); return false })
			if err != nil && !errors.Is(err, boltfile.ErrNoBucket) {
				damage = err
			}
			return err == nil, key
		}
		hasConf, key := peek(bucketConf, keyTerm)
		hasWAL, _ := peek(walfile.MetaBucket, "")
		hasConfig, _ := peek(vaultBucketConfig, "")
		hasData, _ := peek(vaultBucketData, "")
		readable := damage == nil
		hasLogs, first := peek(bucketLogs, "")
		switch hasEntries, hasTerm := len(first) == 8 || damage != nil, key == keyTerm; {
		case hasWAL:
			return kindWALMeta, "the list of segments of raft-wal"
		case hasConfig && hasData:
			return kindVault, "Vault's data"
		case !readable:
			continue
		case hasEntries && hasTerm:
			return kindComplete, whatRaft
		case hasEntries:
			return kindLog, whatRaft
		case hasTerm:
			return kindStable, whatRaft
		case hasLogs && hasConf:
			return kindBlank, whatRaft
		}
		return kindDatabase, "a bbolt database without a raft log"
	}
	switch filepath.Base(path) { // only the name is left
	case walfile.MetaName:
		return kindWALMeta, "the list of segments of raft-wal"
	case vaultName:
		return kindVault, "Vault's data"
	}
	return kindComplete, whatRaft
}

// isPeers recognizes both formats of peers.json (raft's peersjson.go): addresses, or objects with ID and address.
func isPeers(path string, begin []byte) bool {
	if !bytes.HasPrefix(bytes.TrimSpace(plaintext.Decode(begin)), []byte("[")) {
		return false
	}
	b, err := fsutil.ReadRegular(path, peersSizeMax)
	if err != nil {
		return false
	}
	b = plaintext.Tidy(plaintext.Decode(b)) // raft does not do that, and evidence.ParsePeers says so
	var addresses []string
	if json.Unmarshal(b, &addresses) == nil {
		return len(addresses) > 0 && bytes.Contains([]byte(addresses[0]), []byte(":")) || filepath.Base(path) == "peers.json"
	}
	var peers []struct{ ID, Address *string }
	return json.Unmarshal(b, &peers) == nil && (peers[0].ID != nil && peers[0].Address != nil || filepath.Base(path) == "peers.json")
}

// sniffText returns kindText or kindFlawed for a file that may be compressed, or else kindOther.
func sniffText(path, what string) (fileKind, string) {
	begin, _, _ := archive.Head(path, plaintext.HeadSize)
	if flaw := plaintext.CheckHead(begin); flaw != nil {
		return kindFlawed, flaw.What()
	}
	text := plaintext.Decode(begin)
	if rest := bytes.TrimLeft(text, "\x00"); bytes.Contains(rest, []byte("\n")) { // a log that was truncated while its server wrote to it
		text = rest
	}
	if plaintext.IsText(text) {
		return kindText, what
	}
	return kindOther, ""
}

// isRandom reports whether the bytes have nearly 8 bits of entropy each.
func isRandom(begin []byte) bool {
	var counts [256]float64
	for _, b := range begin {
		counts[b]++
	}
	entropy := 0.0
	for _, count := range counts {
		if share := count / float64(len(begin)); share > 0 {
			entropy -= share * math.Log2(share)
		}
	}
	return entropy > 7.5
}
