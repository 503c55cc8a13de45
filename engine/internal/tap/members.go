package tap

import (
	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
)

// Members is a configuration, with the index of its entry.
type Members struct {
	raft.Configuration
	Index uint64
}

// IsConfiguration includes the two types of entries that raft writes before version 3 of its protocol.
func IsConfiguration(t raft.LogType) bool {
	return t == raft.LogConfiguration || t == raft.LogAddPeerDeprecated || t == raft.LogRemovePeerDeprecated
}

// MembersIn decodes a configuration entry. It returns nil for other entries and for damaged ones, on which raft's decoder panics.
//
// Before version 3 of raft's protocol, an entry lists the voters' addresses, which are also their IDs (configuration.go,
// decodePeers). trans has encoded them. If it is nil, they are plain text.
func MembersIn(log *raft.Log, trans raft.Transport) *Members {
	if !IsConfiguration(log.Type) {
		return nil
	}
	defer func() { _ = recover() }()
	if log.Type == raft.LogConfiguration {
		return &Members{raft.DecodeConfiguration(log.Data), log.Index}
	}
	var peers [][]byte
	if codec.NewDecoderBytes(log.Data, &codec.MsgpackHandle{}).Decode(&peers) != nil {
		return nil
	}
	m := &Members{Index: log.Index}
	for _, peer := range peers {
		address := raft.ServerAddress(peer)
		if trans != nil {
			address = trans.DecodePeer(peer)
		}
		m.Servers = append(m.Servers, raft.Server{ID: raft.ServerID(address), Address: address})
	}
	return m
}
