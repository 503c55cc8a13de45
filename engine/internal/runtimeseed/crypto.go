package runtimeseed

import (
	"crypto/fips140"
	cryptorand "crypto/rand"
	"encoding/binary"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/cryptotest"
)

// SeedCrypto makes crypto/rand predictable for the rest of the process. Code that has already copied rand.Reader, and
// the generation of keys, only follow in a test binary: Go allows that nowhere else.
func SeedCrypto(seed uint64) {
	if testing.Testing() && !fips140.Enabled() {
		cryptotest.SetGlobalRandom(&testing.T{}, ^seed)
	}
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	cryptorand.Reader = &seededReader{stream: rand.NewChaCha8(key)}
}

type seededReader struct {
	mu     sync.Mutex
	stream *rand.ChaCha8
}

func (r *seededReader) Read(b []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.stream.Read(b)
}
