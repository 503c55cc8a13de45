//go:build linux && slow

package products

import "time"

// A product says how to run the servers of one program.
type product struct {
	name      string
	program   string
	port      int    // of the HTTP API
	prefix    string // of its paths
	raftDir   string // where it reads a peers.json, in its data directory
	hidesInfo bool   // by default, its log lacks raft's INFO lines

	// warmUp is how long a new follower can have longer timeouts. Vault triples them, for up to two such timeouts.
	warmUp time.Duration

	configure func(s *server, peers []string) (arguments []string)
	role      func(*server) (role, error)
	voters    func(*server) (int, error)
	write     func(s *server, key string) error
	keys      func(*server) ([]string, error) // in the server's own data, without asking the leader

	// Only products whose snapshots have checksums have these.
	snapshot      func(*server) error
	snapshotFiles string // a pattern in the data directory

	// Only products with a seal have these.
	initialize func(*server) error
	unseal     func(*server) error
}

// A role is what a server says about itself.
type role int

const (
	leaderless role = iota
	follower
	leader
)

var products = []product{
	{
		name: "vault", program: "vault", port: 8200, prefix: "/v1", raftDir: "raft", warmUp: 6 * heartbeatTimeout,
		configure: configureVault, role: vaultRole, voters: vaultVoters, write: writeToVault, keys: vaultKeys,
		initialize: initializeVault, unseal: unsealVault,
	},
	{
		name: "nomad", program: "nomad", port: 4646, prefix: "/v1", raftDir: "server/raft",
		configure: configureNomad, role: agentRole, voters: agentVoters, write: writeToNomad, keys: nomadKeys,
		snapshot: snapshotNomad, snapshotFiles: "server/raft/snapshots/*/state.bin",
	},
	{
		name: "consul", program: "consul", port: 8500, prefix: "/v1", raftDir: "raft",
		configure: configureConsul, role: agentRole, voters: agentVoters, write: writeToConsul, keys: consulKeys,
		snapshot: snapshotConsul, snapshotFiles: "raft/snapshots/*/state.bin",
	},
	{
		name: "rqlite", program: "rqlited", port: 4001, raftDir: "raft", hidesInfo: true,
		configure: configureRqlite, role: rqliteRole, voters: rqliteVoters, write: writeToRqlite, keys: rqliteKeys,
		snapshot: snapshotRqlite, snapshotFiles: "wsnapshots/*/data.db",
	},
}
