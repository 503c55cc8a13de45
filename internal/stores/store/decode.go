package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"math"
	"time"

	"raftscope/internal/stores/evidence"
)

// Limits for one configuration. Real clusters have a few members with short names.
const (
	membersMax = 1000
	nameMax    = 1024 // bytes of an ID or an address
)

// newContents describes an entry. It keeps the slices.
func newContents(index, term uint64, kind evidence.Type, data, extensions []byte, appended time.Time) evidence.Contents {
	e := evidence.Entry{Index: index, Term: term, Type: kind, Size: uint32(len(data)), Hash: hash(kind, data)}
	if len(data) > 0 {
		e.Lead = data[0]
	}
	if seconds := appended.Unix(); seconds > 0 && seconds < math.MaxInt64/int64(time.Second) {
		e.Appended = appended.UnixNano()
	}
	return evidence.Contents{Entry: e, Data: data, Extensions: extensions}
}

// hash joins two different CRCs. Processors compute both at several GB/s.
func hash(kind evidence.Type, data []byte) uint64 {
	seed := uint32(kind) + 1
	return uint64(crc32.Update(seed, crc32.MakeTable(crc32.Castagnoli), data))<<32 | uint64(crc32.Update(seed, crc32.IEEETable, data))
}

// decodeEntry decodes a raft.Log as raft-boltdb stores it. The result points into b.
func decodeEntry(b []byte) (evidence.Contents, error) {
	var (
		index, term, kind       uint64
		data, extensions, stamp []byte
	)
	m := msgpackReader{rest: b}
	for name := range m.fields {
		switch string(name) {
		case "Index":
			index = m.number()
		case "Term":
			term = m.number()
		case "Type":
			kind = m.number()
		case "Data":
			data = m.bytes()
		case "Extensions":
			extensions = m.bytes()
		case "AppendedAt":
			stamp = m.bytes()
		default:
			m.skip()
		}
	}
	if m.err != nil || index == 0 || kind > math.MaxUint8 {
		return evidence.Contents{}, errMsgpack
	}
	return newContents(index, term, evidence.Type(kind), data, extensions, decodeTime(stamp)), nil
}

// decodeTime returns the zero time if b is in neither of go-msgpack's formats. One is MessagePack's
// timestamp (raft-boltdb's option MsgpackUseNewTimeFormat), the other is time.Time's MarshalBinary.
func decodeTime(b []byte) (t time.Time) {
	be := binary.BigEndian
	switch len(b) {
	case 0:
		return t
	case 4:
		return time.Unix(int64(be.Uint32(b)), 0)
	case 8:
		return time.Unix(int64(be.Uint64(b)&(1<<34-1)), int64(be.Uint64(b)>>34))
	case 12:
		return time.Unix(int64(be.Uint64(b[4:])), int64(be.Uint32(b)))
	}
	if t.UnmarshalBinary(b) != nil {
		return time.Time{}
	}
	return t
}

// memberList collects the members of a configuration, within the limits.
type memberList []evidence.Member

// add adds a member. suffrage is raft's ServerSuffrage: 0 means voter (configuration.go).
func (ms *memberList) add(id, address string, suffrage uint64) error {
	switch {
	case len(*ms) >= membersMax:
		return fmt.Errorf("it has more than %d members", membersMax)
	case len(id) > nameMax || len(address) > nameMax:
		return fmt.Errorf("it has an ID or an address of more than %d bytes", nameMax)
	}
	*ms = append(*ms, evidence.Member{ID: id, Address: address, Nonvoter: suffrage != 0})
	return nil
}

// decodeConfiguration decodes what raft.EncodeConfiguration returns.
func decodeConfiguration(b []byte) (memberList, error) {
	var ms memberList
	m := msgpackReader{rest: b}
	for name := range m.fields {
		if string(name) != "Servers" {
			m.skip()
			continue
		}
		for range m.elements {
			if err := ms.add(decodeServer(&m)); err != nil {
				return nil, err
			}
		}
	}
	if m.err == nil && len(ms) == 0 {
		return nil, errors.New("it has no members")
	}
	return ms, m.err
}

func decodeServer(m *msgpackReader) (id, address string, suffrage uint64) {
	for name := range m.fields {
		switch string(name) {
		case "ID":
			id = string(m.bytes())
		case "Address":
			address = string(m.bytes())
		case "Suffrage":
			suffrage = m.number()
		default:
			m.skip()
		}
	}
	return id, address, suffrage
}

// decodePeers decodes the list of addresses that old protocol versions have in place of a
// configuration. Each is a voter, and its address is its ID (raft's decodePeers).
func decodePeers(b []byte) (memberList, error) {
	var ms memberList
	m := msgpackReader{rest: b}
	for range m.elements {
		address := string(m.bytes())
		if err := ms.add(address, address, 0); err != nil {
			return nil, err
		}
	}
	return ms, m.err
}
