package envelope

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// Clue is a constant part of a message.
type Clue struct {
	Text string // at least MinClue bytes, and none that a format would escape
	Sure bool   // no other program says this
	Bare bool   // it begins a message that has no time, level or logger
}

// The search for clues hashes gram bytes at every stride-th position, so it hits each clue once.
const (
	gram     = 8
	stride   = 5
	hashBits = 18

	// MinClue is the length of the shortest clue that can be found.
	MinClue = gram + stride - 1
)

// Vocabulary recognizes raft's messages in any format. Lines without one are never parsed.
type Vocabulary struct {
	// Openings begin messages for Scanner.Other whose first words or values would pass for a prefix.
	Openings []string

	begins func(text []byte) bool
	filter [1 << hashBits / 64]uint64 // a bit for the hash of each key of grams
	grams  map[uint64][]gramOf

	words          *Words
	wordsAndErrors *Words
}

type gramOf struct {
	clue   *Clue
	offset int
}

// NewVocabulary indexes clues. begins reports whether a text begins with a message. words have at least MinWord bytes,
// and choose the lines for Scanner.Other.
func NewVocabulary(clues []Clue, begins func(text []byte) bool, words ...string) *Vocabulary {
	words = append(slices.Clip(words), snapshotLogger)
	v := &Vocabulary{begins: begins, grams: map[uint64][]gramOf{}, words: NewWords(words...), wordsAndErrors: NewWords(append(words, errorLevels...)...)}
	for i, c := range clues {
		for offset := max(len(c.Text)-MinClue, 0); offset+gram <= len(c.Text); offset++ { // many begin with "failed to"
			g := binary.LittleEndian.Uint64([]byte(c.Text[offset:]))
			v.filter[hash(g)/64] |= 1 << (hash(g) % 64)
			v.grams[g] = append(v.grams[g], gramOf{&clues[i], offset})
		}
	}
	return v
}

func hash(g uint64) uint64 { return g * 0x9e3779b97f4a7c15 >> (64 - hashBits) }

// find returns the first sure clue in text, or else any, or nil.
func (v *Vocabulary) find(text []byte) (found *Clue) {
	for i := 0; i < len(text)-gram+1; i += stride {
		g := binary.LittleEndian.Uint64(text[i:])
		if h := hash(g); v.filter[h/64]&(1<<(h%64)) == 0 {
			continue
		}
		for _, of := range v.grams[g] {
			if i >= of.offset && hasPrefix(text[i-of.offset:], of.clue.Text) {
				if found = of.clue; found.Sure {
					return found
				}
			}
		}
	}
	return found
}

// mentions reports whether a text can have a message of raft's.
func (v *Vocabulary) mentions(text []byte) bool {
	return hasRaft(text) || contains(text, snapshotLogger) || v.find(text) != nil
}

// Resembles reports whether a text has words that only raft logs, or one of its messages and its logger.
func (v *Vocabulary) Resembles(text []byte) bool {
	c := v.find(text)
	return c != nil && (c.Sure || contains(text, "raft: "+c.Text) || contains(text, `"raft"`) || contains(text, `.raft"`))
}

func (v *Vocabulary) beginsBare(text []byte) bool {
	c := v.find(text)
	return c != nil && c.Bare && hasPrefix(text, c.Text)
}

// snapshotLogger is the default logger of raft's snapshot store. Other programs use that name too, so only its warnings and errors count.
const snapshotLogger = "snapshot"

// FromRaft reports whether the line's logger is one of raft.
func (l *Line) FromRaft() bool { return isRafts(l.Logger) || l.isSnapshotError(l.Logger) }

func (l *Line) isSnapshotError(logger []byte) bool {
	return string(logger) == snapshotLogger && (l.Level == "ERROR" || l.Level == "WARN")
}

// isRafts reports whether a logger's name is one that raft, its transport or its snapshot store usually have.
func isRafts(logger []byte) bool {
	logger = bytes.TrimSuffix(bytes.TrimSuffix(logger, []byte(".snapshot")), []byte("-net"))
	n := len(logger) - len("raft")
	return n >= 0 && string(logger[n:]) == "raft" && (n == 0 || logger[n-1] == '.')
}
