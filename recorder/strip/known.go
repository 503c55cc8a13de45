package strip

import (
	"slices"
	"sync"

	"raftscope/recorder/strip/clip"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file lists what may stay of events. Only add what cannot contain a key or a value.

// kinds has the known kinds by name. If dqlite has the same name, it is raftscope's kind.
var kinds = sync.OnceValue(func() map[string]*sm.Kind {
	all := map[string]*sm.Kind{}
	for _, spec := range slices.Concat(catalog.DerivedSpecs(), catalog.JoinedSpecs()) {
		all[spec.Name] = catalog.Of(spec)
	}
	for _, k := range catalog.Dqlite() {
		if all[k.Name()] == nil {
			all[k.Name()] = k
		}
	}
	return all
})

// The names of attributes.
var (
	numberKeys = clip.SetOf(`again ahead arrived attempt backup blocks bytes capture-due captured checked client cluster commit copy data
		disk-full drift-ppb due entries exec failures fast file-size forged-entries forged-snapshot free-pages frozen
		heartbeat-interval held index inferred last-index last-term loaded lost margin modeled moment new-entries new_entries_nr no-year notices-pauses
		outlives paused pipelined prev-index prev-term process raft-last-index raft-last-term rank rate read reading real received
		repeats resumed retransmit retry seconds sent-before served size sm_id stopping term thread timeout timeout-now transfer uncompared unlinked until
		test test-ended test-since timed-out wire wrote`)
	snapshotKeys = clip.SetOf("size reading arrived") // numbers that are always bytes of a snapshot
	byteKeys     = clip.SetOf("bytes modeled")        // and those that can be

	// nameKeys have names, addresses, paths, indexes or raftscope's own words.
	nameKeys = clip.SetOf(`address addresses clock-of config config-committed configuration corrupted file files forged forwarded held-by id kept
		leader path reaches recovery release rolls-back skipped snapshot start stored timeouts type unjoined-alone unjoined-empty
		test-failure test-line test-name unreadable untracked warning why first-node`)
	// hashKeys have hashes that a recording compares with each other.
	hashKeys = clip.SetOf("hash command-hash answer-hash")
	// otherKeys have texts that are stripped. A condition can also ask for a label.
	otherKeys = clip.SetOf(`answer answer-hash broken changes command-hash detail differs fault first-answer hash label panic reason result result-hash
		test-message told unchecked`)
)

// labels are those of raft's own work.
var labels = clip.ListOf(`
	heartbeat | commit {n} | entries {n}..{n} | {n} entry | {n} entries | compact | truncate | timeout now
	term {n} | pre-vote term {n} | vote in term {n} | vote for {name} | election of {name} | election of {name} for term {n}
	snapshot {n}/{n} | asked for | due | found at the start | from {name} | of the backup | of the recovery
	restore a backup | restore {name} snapshot up to entry {n}
	add voter {name} | add nonvoter {name} | promote {name} | demote {name} | remove {name} | to {name} | to whom raft takes`)

var notes = clip.ListOf(`client {n} starts | client {n} stops | client {n} has made its {n} calls | this runs on the wall clock, and {rest}`)

// violations are the ways in which a machine can break the rules of its kind.
var violations = clip.ListOf(`
	born in {name}, which is not an initial state | closed in {name}, which is not a final state
	moved {name} > {name}, which is not allowed | failed {name} > {name}, which is no failure state
	moved {name} > {name} after it was {name} | given the attribute {name} after it was {name}
	closed after it was {name} | abandoned after it was {name} | linked after it was {name} | linked to a machine of another tracker`)
