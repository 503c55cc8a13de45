package envelope

import (
	"bytes"
	"encoding/binary"
)

// wordIndex finds short words in any case. It hashes 4 bytes at every second position, so it hits each word of 5 bytes.
type wordIndex struct {
	filter [1 << 16 / 8]byte // a bit for the hash of each key of grams
	grams  map[uint32][]wordAt
}

type wordAt struct {
	word   []byte
	offset int  // of the gram
	level  bool // the word only shows that a line is an error
}

const (
	wordGram  = 4
	lowerCase = 0x20202020
)

func hashWord(g uint32) uint32 { return g * 0x9e3779b1 >> 16 }

// add indexes the end of a word of at least wordGram bytes.
func (x *wordIndex) add(word string, level bool) {
	put := func(gram string, offset int) {
		g := binary.LittleEndian.Uint32([]byte(gram)) | lowerCase
		x.filter[hashWord(g)/8] |= 1 << (hashWord(g) % 8)
		x.grams[g] = append(x.grams[g], wordAt{[]byte(word), offset, level})
	}
	last := len(word) - wordGram
	if put(word[last:], last); last > 0 {
		put(word[last-1:], last-1)
		return
	}
	for c := range 256 { // at an odd position, any byte comes before it
		if c&0x20 != 0 {
			put(string([]byte{byte(c)})+word, -1)
		}
	}
}

// has reports whether a text has one of the words.
func (x *wordIndex) has(text []byte, levels bool) bool {
	for i := 0; i+wordGram <= len(text); i += 2 {
		g := binary.LittleEndian.Uint32(text[i:i+wordGram]) | lowerCase
		if h := hashWord(g); x.filter[h/8]&(1<<(h%8)) == 0 {
			continue
		}
		for _, at := range x.grams[g] {
			start := i - at.offset
			if end := start + len(at.word); start >= 0 && end <= len(text) && (levels || !at.level) && bytes.EqualFold(text[start:end], at.word) {
				return true
			}
		}
	}
	return false
}
