package app

import (
	"crypto/sha256"
	"encoding/hex"
	"hash/fnv"
	"math"
	"reflect"
	"strconv"
	"unsafe"
)

// valueMax is about how many bytes of a string a field shows. A hash stands for the rest.
const valueMax = 80

func isScalar(k reflect.Kind) bool {
	return k == reflect.String || k >= reflect.Bool && k <= reflect.Complex128 && k != reflect.Uintptr
}

func appendScalar(b []byte, v reflect.Value) []byte {
	switch {
	case v.Kind() == reflect.String:
		return appendQuoted(b, v.String())
	case v.CanInt():
		return strconv.AppendInt(b, v.Int(), 10)
	case v.CanUint():
		return strconv.AppendUint(b, v.Uint(), 10)
	case v.CanFloat():
		if f := v.Float(); f == math.Trunc(f) && math.Abs(f) < 1<<63 {
			return strconv.AppendInt(b, int64(f), 10) // like the integer that it was before JSON
		}
		return strconv.AppendFloat(b, v.Float(), 'g', -1, v.Type().Bits())
	case v.CanComplex():
		return append(b, strconv.FormatComplex(v.Complex(), 'g', -1, 128)...)
	}
	return strconv.AppendBool(b, v.Bool())
}

func appendQuoted(b []byte, s string) []byte {
	if len(s) <= valueMax && needsNoEscape(s) {
		return append(append(append(b, '"'), s...), '"')
	}
	start, shown := len(b), min(len(s), valueMax)
	for b = strconv.AppendQuote(b, s[:shown]); len(b)-start > valueMax; b = strconv.AppendQuote(b[:start], s[:shown]) {
		shown /= 2
	}
	if shown == len(s) {
		return b
	}
	sum := sha256.Sum256(unsafe.Slice(unsafe.StringData(s), len(s)))
	b = append(b, hashMark...)
	start, b = len(b), hex.AppendEncode(b, sum[:6])
	keepLong(b[start:], s)
	return b
}

func needsNoEscape(s string) bool {
	for i := range len(s) {
		if c := s[i]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			return false
		}
	}
	return true
}

// hashField hashes a path and the value after it. It mixes the bits, or a sum would miss two values that swap places.
func hashField(text []byte, pathLen int) uint64 {
	h := fnv.New64a()
	h.Write(text)
	x := h.Sum64() + uint64(pathLen)
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9 // the last step of SplitMix64
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
