package recordertest

import (
	"strings"

	"raftscope/sm"
)

// kindTable lists the kinds with their states. The first state is initial. States
// in capitals or with a dot are final, and an exclamation mark means failure.
var kindTable = [...][2]string{
	{"exec", "start queued await-fsm executed proposed DONE FAILED!"},
	{"read", "start verifying await-fsm DONE FAILED!"},
	{"apply", "queued appending replicating committed DONE FAILED!"},
	{"entry", "created stored committed. applying APPLIED TRUNCATED COMPACTED REPLACED OVERWRITTEN FAILED!"},
	{"append", "start pending writing DONE FAILED!"},
	{"truncate", "start await-barrier deleting DONE FAILED!"},
	{"compact", "start deleting DONE FAILED!"},
	{"restore", "start writing DONE FAILED!"},
	{"meta", "start writing DONE FAILED!"},
	{"append-rpc", "sent delivered answered DONE REJECTED FAILED!"},
	{"append-follower", "received processing truncating appending DONE REJECTED FAILED!"},
	{"node", "follower candidate leader STOPPED CRASHED!"},
	{"snapshot", "start writing DONE FAILED!"},
	{"replication", "sequential pipelining backoff snapshot stuck ending STOPPED"},
	{"config-change", "start appended committed DONE FAILED!"},
}

// Kinds returns the kinds that scripts use. They have the same names and states
// as in a real run, but allow every move.
func Kinds() []sm.KindSpec {
	kinds := make([]sm.KindSpec, len(kindTable))
	for i, row := range kindTable {
		kinds[i] = kind(row[0], strings.Fields(row[1]))
	}
	return kinds
}

func kind(name string, states []string) sm.KindSpec {
	k := sm.KindSpec{Name: name, Doc: "a " + name + " of a test"}
	for i, s := range states {
		spec := sm.StateSpec{Name: strings.TrimRight(s, ".!"), Doc: "state " + s + " of a test"}
		if i == 0 {
			spec.Flags |= sm.Initial
		}
		if s[0] >= 'A' && s[0] <= 'Z' || strings.HasSuffix(s, ".") {
			spec.Flags |= sm.Final
		}
		if strings.HasSuffix(s, "!") {
			spec.Flags |= sm.Failure
		}
		k.States = append(k.States, spec)
	}
	for i := range k.States {
		for j := range k.States {
			if i != j {
				k.States[i].Next = append(k.States[i].Next, k.States[j].Name)
			}
		}
	}
	return k
}
