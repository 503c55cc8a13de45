// Package planted has state machines with planted bugs, and correct ones. All take the commands of [Command].
package planted

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

// flaw is a planted bug, and the name of its app.
type flaw string

const (
	alias       flaw = "alias"        // the snapshot shares a map with the state
	retry       flaw = "retry"        // a retry counts twice
	merge       flaw = "merge"        // Restore keeps old keys
	dropped     flaw = "dropped"      // the snapshot lacks a field
	clock       flaw = "clock"        // Apply stores time.Now
	random      flaw = "random"       // Apply stores a number from math/rand
	crypto      flaw = "crypto"       // Apply stores a text from crypto/rand
	global      flaw = "global"       // Apply counts in a global
	mapOrder    flaw = "map-order"    // the state depends on the order of a map
	largeMap    flaw = "large-map"    // the same, with more than 8 keys
	answerOrder flaw = "answer-order" // the answer depends on the order of a map
	panics      flaw = "panic"        // Apply panics if a leased key is deleted
	leaseSecond flaw = "lease-1s"     // a lease expires by time.Now
	leaseHour   flaw = "lease-1h"     // the same, after an hour
	againFile   flaw = "again-file"   // a file has the data, but not the last index
	againBolt   flaw = "again-bbolt"  // the same in bbolt
	storeTime   flaw = "store-time"   // the log store loses AppendedAt
	storeRange  flaw = "store-range"  // the log store deletes one entry too few
)

// Bug is an app with a bug, and what its report must say.
type Bug struct {
	App   app.App
	Rules []string // one of these is broken
	Field string   // the report contains this
}

// Bugs returns all apps with a bug.
func Bugs() []Bug {
	differs := []string{"state-machine-safety"}
	return []Bug{
		{inMemory(alias), []string{"snapshot-frozen"}, "Counts["},
		{inMemory(retry), []string{"applied-once"}, "Counts["},
		{inMemory(merge), []string{"restore-replaces", "state-machine-safety"}, "Counts["},
		{inMemory(dropped), []string{"snapshot-restores"}, "Issued"},
		{inMemory(clock), differs, "Leases["},
		{inMemory(random), differs, "Tickets["},
		{inMemory(crypto), differs, "Tickets["},
		{inMemory(global), differs, "Tickets["},
		{inMemory(mapOrder), differs, "Counts["},
		{inMemory(largeMap), differs, "Counts["},
		{inMemory(answerOrder), []string{"same-answer"}, `"k`},
		{inMemory(panics), []string{"fsm-returns"}, "memory.go"},
		{inMemory(leaseSecond), differs, "Leases["},
		{inMemory(leaseHour), differs, "Leases["},
		{onDisk(againFile, openFile), differs, "Counts["},
		{onDisk(againBolt, openBolt), differs, "Counts["},
		{withStore(storeTime), []string{"log-store"}, "AppendedAt"},
		{withStore(storeRange), []string{"log-store"}, "DeleteRange"},
	}
}

// Correct returns the apps "memory", "bbolt", "batching", "store", which has its own log store, and "file".
func Correct() []app.App {
	return []app.App{inMemory("memory"), onDisk("bbolt", openBolt), withBatches(), withStore("store"), onDisk("file", openFile)}
}

// Unseen returns a correct app on bbolt that lacks App.State.
func Unseen() app.App {
	a := onDisk("unseen", openBolt)
	a.State = nil
	return a
}

// Named returns one of the apps above. It panics if there is none of that name.
func Named(name string) app.App {
	all := append(Correct(), Unseen())
	for _, bug := range Bugs() {
		all = append(all, bug.App)
	}
	for _, a := range all {
		if a.Name == name {
			return a
		}
	}
	panic("planted: no app " + name)
}

// Count returns a key's count in a state machine of the apps above.
func Count(fsm raft.FSM, key string) int { return fsm.(interface{ count(string) int }).count(key) }

// Command returns "OP KEY N REQUEST", such as "add k0 3 r17". In a typed command, the last words may be missing.
func Command(r *rand.Rand) []byte {
	ops := []string{"add", "add", "add", "del", "lease", "expire", "pick", "ticket"}
	return fmt.Appendf(nil, "%s k%d %d r%d", ops[r.IntN(len(ops))], r.IntN(3), 1+r.IntN(9), r.IntN(10_000))
}

type command struct {
	op, key, request string
	n                int
}

func parse(data []byte) command {
	var words [4]string
	copy(words[:], strings.Fields(string(data)))
	n, _ := strconv.Atoi(words[2])
	return command{words[0], words[1], words[3], n}
}

func describe(data []byte) string {
	c := parse(data)
	if c.op == "add" {
		return fmt.Sprintf("%s+%d", c.key, c.n)
	}
	return c.op + " " + c.key
}
