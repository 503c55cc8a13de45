package scenario

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"regexp"
	"strings"

	"raftscope/internal/base/human"
)

// SharePrefix begins each line of this version.
const SharePrefix = "rs1."

const (
	// lineMax is the longest line, in characters. Some chats accept no longer messages.
	lineMax = 2000
	// textMax is the longest text that a line may unpack to, in bytes.
	textMax = 256 << 10
)

// packedToken is what a line contains. After SharePrefix, a line has these bytes in base64url:
//
//	2 bytes  the number of all bytes, which tells a line that was cut off from a damaged one
//	2 bytes  a checksum of the rest, which tells a damaged line from one of another version
//	4 bytes  digest
//	uvarint  events
//	the rest text, deflated with the dictionary and without deflateEnd
type packedToken struct {
	text   string // see SharedRun.text
	events uint64 // how many events the digest covers
	digest uint32 // the low half of their digest
}

const (
	// headSize is the size of the length and the checksum.
	headSize = 4
	// deflateEnd is always the same, so lines leave it out, as in RFC 7692. The first four bytes end
	// a flush, and the others are an empty last block.
	deflateEnd = "\x00\x00\xff\xff" + "\x01\x00\x00\xff\xff"
)

var (
	anyVersion = regexp.MustCompile(`^rs[0-9]{1,4}\.`)
	// fileName matches names like rs1.txt. A line has no second dot.
	fileName = regexp.MustCompile(`\.(txt|rsc)$`)
	encoding = base64.RawURLEncoding

	errDamaged = errors.New("the share token is damaged. Copy it again, or ask for a new one")
)

// IsShareLine reports whether a word is meant as a line, even a damaged one or one of another version.
// Names of scenarios and recordings, like rs1.txt, are not.
func IsShareLine(word string) bool {
	return anyVersion.MatchString(word) && !fileName.MatchString(word)
}

// word returns the line.
func (p packedToken) word() string {
	b := bytes.NewBuffer(binary.AppendUvarint(binary.BigEndian.AppendUint32(nil, p.digest), p.events))
	w, _ := flate.NewWriterDict(b, flate.BestCompression, []byte(dictionary)) // the level is valid
	io.WriteString(w, p.text)                                                 // a Buffer never fails
	w.Flush()
	return seal(b.Bytes()[:b.Len()-4])
}

// seal adds the length and the checksum, and encodes the bytes.
func seal(body []byte) string {
	head := binary.BigEndian.AppendUint16(nil, uint16(headSize+len(body)))
	head = binary.BigEndian.AppendUint16(head, checksum(body))
	return SharePrefix + encoding.EncodeToString(append(head, body...))
}

func checksum(body []byte) uint16 { return uint16(crc32.ChecksumIEEE(body)) }

// unpack is the opposite of packedToken.word.
func unpack(word string) (packedToken, error) {
	body, err := unseal(word)
	if err != nil {
		return packedToken{}, err
	}
	events, n := binary.Uvarint(body[min(4, len(body)):])
	if n <= 0 {
		return packedToken{}, errDamaged
	}
	r := flate.NewReaderDict(io.MultiReader(bytes.NewReader(body[4+n:]), strings.NewReader(deflateEnd)), []byte(dictionary))
	text, err := io.ReadAll(io.LimitReader(r, textMax+1))
	switch {
	case err != nil:
		return packedToken{}, errDamaged
	case len(text) > textMax:
		return packedToken{}, fmt.Errorf("the share token unpacks to more than %d KiB, expected the commands of a run", textMax>>10)
	}
	return packedToken{text: string(text), events: events, digest: binary.BigEndian.Uint32(body)}, nil
}

// unseal is the opposite of seal. Its errors say what may have happened to the line on its way.
func unseal(word string) (body []byte, err error) {
	text, ours := strings.CutPrefix(word, SharePrefix)
	switch version := anyVersion.FindString(word); {
	case version == "":
		return nil, fmt.Errorf("got %q, expected a share token that begins with %q", human.Clip(word, 20), SharePrefix)
	case !ours:
		return nil, fmt.Errorf("the share token begins with %q, expected %q. Open it with the version of raftscope that made it", version, SharePrefix)
	case len(word) > lineMax:
		return nil, fmt.Errorf("the share token has more than %d characters, so raftscope did not make it", lineMax)
	}
	for i, r := range text {
		if !strings.ContainsRune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_", r) {
			return nil, fmt.Errorf("the share token has %+q as character %d, expected letters, digits, - and _. Copy it again", r, len(SharePrefix)+i+1)
		}
	}
	head, _ := encoding.DecodeString(text[:min(3, len(text))])
	if len(head) < 2 {
		return nil, errors.New("the share token looks cut off. Copy all of it")
	}
	size := int(binary.BigEndian.Uint16(head))
	switch length := len(SharePrefix) + encoding.EncodedLen(size); {
	case size < headSize || length > lineMax || length < len(word):
		return nil, errDamaged
	case length > len(word):
		return nil, fmt.Errorf("the share token looks cut off: it has %d of %d characters. Copy all of it", len(word), length)
	}
	all, err := encoding.Strict().DecodeString(text)
	if err != nil || binary.BigEndian.Uint16(all[2:]) != checksum(all[headSize:]) {
		return nil, errDamaged
	}
	return all[headSize:], nil
}
