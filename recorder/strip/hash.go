package strip

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"hash"
	"strings"

	"raftscope/recorder/strip/clip"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	keyedMark = "~"  // begins a state hash that is keyed
	hashLen   = 16   // of a state hash, with that mark
	tagMark   = " #" // between the length of an entry and its tag
	tagLen    = 8
)

// hashSecret makes hashes that nobody else can compute. The zero value makes empty ones.
type hashSecret struct{ mac hash.Hash }

func newSecret() hashSecret { return hashSecret{hmac.New(sha256.New, []byte(rand.Text()))} }

// sum returns up to 64 hexadecimal digits.
func (s hashSecret) sum(text string, digits int) string {
	if s.mac == nil {
		return ""
	}
	s.mac.Reset()
	s.mac.Write([]byte(text))
	return hex.EncodeToString(s.mac.Sum(nil))[:digits]
}

// state replaces the hash of a state machine. That of no data stays, because it depends on no value.
func (s hashSecret) state(hash string) string {
	if strings.Trim(hash, "0") == "" {
		return hash
	}
	return keyedMark + s.sum(hash, hashLen-len(keyedMark))
}

// tag tells apart two entries of the same length at one position. Equal entries at different positions get different tags.
func (s hashSecret) tag(position, label string) string {
	return tagMark + s.sum(position+" "+label, tagLen)
}

// IsKeyed reports whether a state hash only compares with others of its recording.
func IsKeyed(hash string) bool { return strings.HasPrefix(hash, keyedMark) }

// WithoutKeyed removes the hash that only compares within a recording from a stripped event. Two stripped copies of one event
// are equal after that.
func WithoutKeyed(e sm.Event) sm.Event {
	tagAt := len(e.Text) - len(tagMark) - tagLen
	isTagged := e.Kind == catalog.Entry.Name() && tagAt >= 0 && strings.HasPrefix(e.Text[tagAt:], tagMark)

	switch {
	case isTagged:
		e.Text = e.Text[:tagAt]
	case hashKeys[e.Key] && IsKeyed(e.Text):
		e.Text = keyedMark
	}
	return e
}

// ParseClipped is catalog.ParseClipped, but also knows the label of an entry, like "[16 bytes] #3f9a01c2".
func ParseClipped(text string) (c catalog.Clipped, ok bool) {
	c.Kept, c.Bytes, ok = clip.Parse(text)
	return c, ok
}
