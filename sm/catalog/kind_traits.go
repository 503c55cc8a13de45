package catalog

import (
	"slices"

	"raftscope/sm"
)

// kindTraits is a set of properties that several kinds share.
type kindTraits uint32

// Each kind has exactly one of the first four traits. A switch can claim to cover all kinds with a trait: see
// internal/lint/covers_test.go.
const (
	simulatedKind kindTraits = 1 << iota // the simulated cluster has it, so every new recording describes it
	dqliteKind                           // only a trace of dqlite has it
	derivedKind                          // only a run that is derived from server logs has it
	joinedKind                           // only a run that is joined from the recordings of real servers has it

	// No kind of dqlite has any of the following traits. To include those, ask about Ordinary(k).

	clientCallKind   // a client's write or read
	adminRequestKind // a request of an administrator
	proposingKind    // a request whose result depends on whether its own entry commits
	diskKind         // an operation of a disk. Disk faults apply to it
	storeWriteKind   // a disk operation that changes the log store or the stable store
	removalKind      // a disk operation that removes entries from the log
	messageKind      // a request to another node, as the sender sees it. Message faults apply to it
	replicatingKind  // a message that can bring entries or a snapshot
	handlingKind     // what the receiver of a message does with it
	frequentKind     // a healthy cluster makes ever more of them while clients write and read
	longLivedKind    // it lasts for as long as a node runs or leads

	userRequestKind = clientCallKind | adminRequestKind // a kind with either trait
)

// kindTable has a row for each kind. All lists of kinds have its order, and recordings store that order.
// kind_recipe.go says how to add a kind.
var kindTable = [...]struct {
	kind   *sm.Kind
	traits kindTraits
}{
	{Exec, simulatedKind | clientCallKind | proposingKind | frequentKind},
	{Read, simulatedKind | clientCallKind | frequentKind},
	{Apply, simulatedKind | frequentKind},
	{ConfigChange, simulatedKind | adminRequestKind | proposingKind},
	{Transfer, simulatedKind | adminRequestKind},
	{UserRestore, simulatedKind | adminRequestKind},
	{Entry, simulatedKind | frequentKind},
	{Append, simulatedKind | diskKind | storeWriteKind | frequentKind},
	{Truncate, simulatedKind | diskKind | storeWriteKind | removalKind},
	{DiskBarrier, simulatedKind},
	{Compact, simulatedKind | diskKind | storeWriteKind | removalKind},
	{Meta, simulatedKind | diskKind | storeWriteKind},
	{Snapshot, simulatedKind | diskKind},
	{Restore, simulatedKind | diskKind},
	{AppendRPC, simulatedKind | messageKind | replicatingKind | frequentKind},
	{Heartbeat, simulatedKind | messageKind | frequentKind},
	{VoteRPC, simulatedKind | messageKind},
	{PreVoteRPC, simulatedKind | messageKind},
	{InstallRPC, simulatedKind | messageKind | replicatingKind},
	{TimeoutNow, simulatedKind | messageKind},
	{AppendFollower, simulatedKind | handlingKind | frequentKind},
	{Vote, simulatedKind | handlingKind},
	{Install, simulatedKind | handlingKind},
	{Replication, simulatedKind | longLivedKind},
	{Election, simulatedKind},
	{Node, simulatedKind | longLivedKind},

	{DqliteExec, dqliteKind},
	{DqliteNewExec, dqliteKind},
	{DqliteApply, dqliteKind},
	{DqliteEntry, dqliteKind},
	{DqliteAppendFollower, dqliteKind},
	{DqliteAppend, dqliteKind},
	{DqliteTrunc, dqliteKind},
	{DqliteFixtureAppend, dqliteKind},
	{DqliteFixtureTrunc, dqliteKind},

	{LoggedStory, derivedKind},
	{LoggedServer, derivedKind},
	{LoggedLine, derivedKind},
	{LoggedElection, derivedKind},
	{LoggedSilence, derivedKind},
	{LoggedFinding, derivedKind},

	{Join, joinedKind},
	{JoinedServer, joinedKind},
	{FSMApply, joinedKind | frequentKind},
}

// Traits are asked for each event. So each kind carries its own, and a question costs one test of a bit.
func init() {
	for _, row := range kindTable {
		row.kind.SetTraits(uint32(row.traits))
	}
}

// hasTrait reports whether a kind has any of some traits. It is false for nil, and for a kind that was built from a file.
// The initializers of this package's variables run too early to call it.
func hasTrait(k *sm.Kind, traits kindTraits) bool { return kindTraits(k.Traits())&traits != 0 }

// The members of the traits that code loops over.
var (
	all     = kindsWith(simulatedKind)
	dqlite  = kindsWith(dqliteKind)
	derived = kindsWith(derivedKind)
	joined  = kindsWith(joinedKind)

	clientCallKinds   = kindsWith(clientCallKind)
	adminRequestKinds = kindsWith(adminRequestKind)
	userRequestKinds  = kindsWith(userRequestKind)
	diskKinds         = kindsWith(diskKind)
	storeWriteKinds   = kindsWith(storeWriteKind)
	messageKinds      = kindsWith(messageKind)
	replicatingKinds  = kindsWith(replicatingKind)
	handlingKinds     = kindsWith(handlingKind)
)

// kindsWith returns the kinds that have any of some traits. The slice has no spare capacity, so appending to it makes a copy.
func kindsWith(traits kindTraits) (kinds []*sm.Kind) {
	for _, row := range kindTable {
		if row.traits&traits != 0 {
			kinds = append(kinds, row.kind)
		}
	}
	return slices.Clip(kinds)
}

// IsDqlite reports whether a kind is one of Dqlite.
func IsDqlite(k *sm.Kind) bool { return hasTrait(k, dqliteKind) }

// IsDerived reports whether a kind is one of DerivedSpecs.
func IsDerived(k *sm.Kind) bool { return hasTrait(k, derivedKind) }

// IsCall reports whether a kind stands for clients' writes or reads.
func IsCall(k *sm.Kind) bool { return hasTrait(k, clientCallKind) }

// IsAdminRequest reports whether a kind stands for requests of administrators.
func IsAdminRequest(k *sm.Kind) bool { return hasTrait(k, adminRequestKind) }

// IsUserRequest reports whether a kind stands for requests of clients or of administrators.
func IsUserRequest(k *sm.Kind) bool { return hasTrait(k, userRequestKind) }

// IsProposing reports whether a kind stands for requests whose results depend on whether their own entries commit.
func IsProposing(k *sm.Kind) bool { return hasTrait(k, proposingKind) }

// IsDisk reports whether a kind stands for disk operations.
func IsDisk(k *sm.Kind) bool { return hasTrait(k, diskKind) }

// IsStoreWrite reports whether a kind stands for disk operations that change the log store or the stable store.
func IsStoreWrite(k *sm.Kind) bool { return hasTrait(k, storeWriteKind) }

// IsRemoval reports whether a kind stands for disk operations that remove entries from the log.
func IsRemoval(k *sm.Kind) bool { return hasTrait(k, removalKind) }

// IsMessage reports whether a kind stands for messages, as the sender sees them.
func IsMessage(k *sm.Kind) bool { return hasTrait(k, messageKind) }

// IsReplicating reports whether a kind stands for messages that can bring entries or a snapshot.
func IsReplicating(k *sm.Kind) bool { return hasTrait(k, replicatingKind) }

// IsHandling reports whether a kind stands for what the receiver of a message does with it.
func IsHandling(k *sm.Kind) bool { return hasTrait(k, handlingKind) }

// IsFrequent reports whether a healthy cluster makes ever more operations of a kind while clients write and read.
func IsFrequent(k *sm.Kind) bool { return hasTrait(k, frequentKind) }

// IsLongLived reports whether the operations of a kind last for as long as a node runs or leads.
func IsLongLived(k *sm.Kind) bool { return hasTrait(k, longLivedKind) }

// CallKinds returns the kinds for which IsCall is true. The caller must not change them.
func CallKinds() []*sm.Kind { return clientCallKinds }

// AdminRequestKinds returns the kinds for which IsAdminRequest is true. The caller must not change them.
func AdminRequestKinds() []*sm.Kind { return adminRequestKinds }

// UserRequestKinds returns the kinds for which IsUserRequest is true. The caller must not change them.
func UserRequestKinds() []*sm.Kind { return userRequestKinds }

// DiskKinds returns the kinds for which IsDisk is true. The caller must not change them.
func DiskKinds() []*sm.Kind { return diskKinds }

// StoreWriteKinds returns the kinds for which IsStoreWrite is true. The caller must not change them.
func StoreWriteKinds() []*sm.Kind { return storeWriteKinds }

// MessageKinds returns the kinds for which IsMessage is true. The caller must not change them.
func MessageKinds() []*sm.Kind { return messageKinds }

// ReplicatingKinds returns the kinds for which IsReplicating is true. The caller must not change them.
func ReplicatingKinds() []*sm.Kind { return replicatingKinds }

// HandlingKinds returns the kinds for which IsHandling is true. The caller must not change them.
func HandlingKinds() []*sm.Kind { return handlingKinds }

// KindNames returns the names of some kinds, in the same order.
func KindNames(kinds []*sm.Kind) []string {
	names := make([]string, len(kinds))
	for i, k := range kinds {
		names[i] = k.Name()
	}
	return names
}
