package envelope

import (
	"bytes"
	"encoding/binary"
)

// Words finds words in any case, faster than a search for each. It hashes wordGram bytes at every stride-th position.
type Words struct {
	filter [1 << 16 / 64]uint64 // a bit for the hash of each key of grams
	grams  map[uint32][]wordAt
}

type wordAt struct {
	word   []byte
	offset int // of the gram
}

const (
	wordGram  = 4
	lowerCase = 0x20202020

	// MinWord is the length of the shortest word that can be found. Its first and last gram have a byte next to it.
	MinWord = wordGram + stride - 3
)

func hashWord(g uint32) uint32 { return g * 0x9e3779b1 >> 16 }

// NewWords indexes words of at least MinWord bytes.
func NewWords(words ...string) *Words {
	x := &Words{grams: map[uint32][]wordAt{}}
	for _, word := range words {
		first := max(len(word)-wordGram-stride+1, -1) // many begin alike
		for offset := first; offset < first+stride; offset++ {
			x.add([]byte(word), offset)
		}
	}
	return x
}

// add indexes the gram at an offset of a word. One that sticks out has any ASCII character there.
func (x *Words) add(word []byte, offset int) {
	for c := byte(0x20); c < 0x80; c++ {
		if c&0x20 == 0 {
			continue
		}
		var gram [wordGram]byte
		for i := range gram {
			if gram[i] = c; offset+i >= 0 && offset+i < len(word) {
				gram[i] = word[offset+i]
			}
		}
		g := binary.LittleEndian.Uint32(gram[:]) | lowerCase
		x.filter[hashWord(g)/64] |= 1 << (hashWord(g) % 64)
		if x.grams[g] = append(x.grams[g], wordAt{word, offset}); offset >= 0 && offset+wordGram <= len(word) {
			return
		}
	}
}

// In reports whether a text has one of the words.
func (x *Words) In(text []byte) bool {
	i := 0
	for ; i < len(text)-wordGram+1; i += stride {
		g := binary.LittleEndian.Uint32(text[i:]) | lowerCase
		if h := hashWord(g); x.filter[h/64]&(1<<(h%64)) != 0 && x.around(g, text, i) {
			return true
		}
	}
	rest := text[min(i, len(text)):]
	return len(rest) == wordGram-1 && x.around(uint32(rest[0])|uint32(rest[1])<<8|uint32(rest[2])<<16|lowerCase, text, i)
}

// around reports whether the gram at a position of a text belongs to a word.
func (x *Words) around(g uint32, text []byte, i int) bool {
	for _, at := range x.grams[g] {
		start := i - at.offset
		if end := start + len(at.word); start >= 0 && end <= len(text) && bytes.EqualFold(text[start:end], at.word) {
			return true
		}
	}
	return false
}

// hasRaft reports whether a text has "raft" or "Raft". It looks for the rarest letter.
func hasRaft(text []byte) bool {
	for at := 2; at < len(text)-1; at++ {
		i := bytes.IndexByte(text[at:len(text)-1], 'f')
		if i < 0 {
			break
		}
		if at += i; text[at+1] == 't' && text[at-1] == 'a' && text[at-2]|0x20 == 'r' {
			return true
		}
	}
	return false
}
