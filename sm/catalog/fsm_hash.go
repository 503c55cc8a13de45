package catalog

import (
	"hash/fnv"
	"strconv"
)

// The hash of package kv's contents is here for readers of recordings, which do not link raft.

// HashOfPair returns the hash of a key and its value. The hash of a store is the XOR over its pairs. Recordings contain
// that, so it must not change.
func HashOfPair(key, value string) uint64 {
	var size [21]byte
	h := fnv.New64a()
	h.Write(append(strconv.AppendInt(size[:0], int64(len(key)), 10), ':'))
	h.Write([]byte(key))
	h.Write([]byte(value))
	return spread(h.Sum64())
}

// spread mixes the bits of a hash (the last step of MurmurHash3). In FNV-1a hashes of short
// strings, some bits are nearly constant.
func spread(x uint64) uint64 {
	x = (x ^ x>>33) * 0xff51afd7ed558ccd
	x = (x ^ x>>33) * 0xc4ceb9fe1a85ec53
	return x ^ x>>33
}
