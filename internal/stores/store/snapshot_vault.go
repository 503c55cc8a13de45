package store

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"

	"raftscope/internal/stores/boltfile"
	"raftscope/internal/stores/evidence"
)

// Vault's state machine is a bbolt database. Each write also stores its index and the configuration,
// and Vault gives these to raft as its only snapshot (physical/raft: fsm.go, snapshot.go).
const (
	vaultBucketData   = "data"
	vaultBucketConfig = "config"
	vaultKeyIndex     = "latest_indexes" // IndexValue{term = 1, index = 2}
	vaultKeyConfig    = "latest_config"  // ConfigurationValue{index = 1, repeated Server{suffrage = 1, id = 2, address = 3} = 2}
)

// addVault adds Vault's data as a snapshot. The file can be huge, so only these two keys are read.
func (c *storeBuilder) addVault(ctx context.Context, path string) {
	var err error
	for range attemptsMax { // a running server can reuse the pages
		var s evidence.Snapshot
		if s, err = readVault(ctx, path); err == nil {
			if s.Index > 0 {
				c.Snapshots = append(c.Snapshots, s)
			}
			return
		}
	}
	c.problem("The snapshot is left out, because %s cannot be read: %v.", filepath.Base(path), err)
	c.Store.SnapshotStore().NewestProblem = "its " + vaultName + " cannot be read"
}

func readVault(ctx context.Context, path string) (s evidence.Snapshot, err error) {
	f, err := boltfile.Open(path)
	if err != nil {
		return s, err
	}
	defer f.Close()
	state := f.States()[0]
	index, err := state.Get(ctx, vaultBucketConfig, vaultKeyIndex)
	if err != nil {
		return s, err
	}
	config, err := state.Get(ctx, vaultBucketConfig, vaultKeyConfig)
	if err != nil {
		return s, err
	}
	at, err := decodeMessage(index, nil)
	if err != nil {
		return s, fmt.Errorf("%s: %w", vaultKeyIndex, err)
	}
	s = evidence.Snapshot{Path: path, Size: f.Size(), Term: at.numbers[1], Index: at.numbers[2]}
	if s.Configuration, err = decodeVaultConfiguration(config); err != nil {
		return s, fmt.Errorf("%s: %w", vaultKeyConfig, err)
	}
	return s, nil
}

func decodeVaultConfiguration(b []byte) (evidence.Configuration, error) {
	var ms memberList
	config, err := decodeMessage(b, func(field uint64, b []byte) error {
		if field != 2 {
			return nil
		}
		server, err := decodeMessage(b, nil)
		if err != nil {
			return err
		}
		return ms.add(string(server.bytes[2]), string(server.bytes[3]), server.numbers[1])
	})
	return evidence.Configuration{Index: config.numbers[1], Members: ms}, err
}

// protoFields has the first fields of a Protocol Buffers message, by their numbers.
type protoFields struct {
	numbers [4]uint64
	bytes   [4][]byte
}

// decodeMessage reads a message that only has varints and strings (protobuf.dev/programming-guides/encoding).
// If each is not nil, it gets all strings, including repeated ones.
func decodeMessage(b []byte, each func(field uint64, b []byte) error) (m protoFields, err error) {
	const wireNumber, wireBytes = 0, 2
	for len(b) > 0 && err == nil {
		tag, tagSize := binary.Uvarint(b)
		n, size := binary.Uvarint(b[max(tagSize, 0):])
		if tagSize <= 0 || size <= 0 {
			return m, errMessage
		}
		b = b[tagSize+size:]
		var text []byte
		switch wire := tag & 7; {
		case wire == wireBytes && n <= uint64(len(b)):
			if text, b = b[:n], b[n:]; each != nil {
				err = each(tag>>3, text)
			}
		case wire != wireNumber || n > IndexMax:
			return m, errMessage
		}
		if field := tag >> 3; field < uint64(len(m.numbers)) {
			m.numbers[field], m.bytes[field] = n, text
		}
	}
	return m, err
}

var errMessage = errors.New("it is not the message that Vault writes")
