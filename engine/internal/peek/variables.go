package peek

import (
	"cmp"
	"container/list"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/human"
	"raftscope/internal/source"
	"raftscope/sm"
)

// The fields that are shown, in this order.
var (
	mainFields        = []string{"state", "currentTerm", "lastLogIndex", "lastLogTerm", "commitIndex", "lastApplied", "leaderID"}
	leaderFields      = []string{"inflight", "commitment.matchIndexes", "commitment.commitIndex", "commitment.startIndex"}
	replicationFields = []string{"nextIndex", "failures", "allowPipeline", "lastContact"}
	otherFields       = []string{
		"lastSnapshotIndex", "lastSnapshotTerm", "fsmMutateCh", "applyCh", "lastContact",
		"configurations.latest", "configurations.latestIndex", "configurations.committed", "configurations.committedIndex",
		"leaderState.leadershipTransferInProgress", "candidateFromLeadershipTransfer",
	}
)

// variables returns the fields of a raft.Raft. Times count from start.
func variables(r reflect.Value, start time.Time) (all []source.Variable) {
	add := func(prefix string, in reflect.Value, paths []string) {
		for _, path := range paths {
			if v := field(in, path); v.CanAddr() {
				all = append(all, source.Variable{Name: prefix + path, Value: human.Clean(format(v, start))})
			}
		}
	}
	add("", r, mainFields)
	add("", field(r, "leaderState"), leaderFields)
	for _, f := range followers(r) {
		add("replState["+human.Clean(f.key)+"].", f.value, replicationFields)
	}
	add("", r, otherFields)
	return all
}

// followers returns a leader's followerReplications.
func followers(r reflect.Value) []keyedValue { return elements(field(r, "leaderState.replState")) }

type keyedValue struct {
	key   string
	value reflect.Value
}

// elements returns those of a map, sorted by key.
func elements(m reflect.Value) (all []keyedValue) {
	if m.Kind() != reflect.Map {
		return nil
	}
	for key, value := range m.Seq2() {
		all = append(all, keyedValue{key.String(), reflect.Indirect(value)})
	}
	slices.SortFunc(all, func(a, b keyedValue) int { return cmp.Compare(a.key, b.key) })
	return all
}

// field follows a path like "a.b" through structs, pointers and interfaces. If that fails, it returns the zero Value.
func field(v reflect.Value, path string) reflect.Value {
	for name := range strings.SplitSeq(path, ".") {
		if v.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		if v = v.FieldByName(name); v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
			v = v.Elem()
		}
	}
	return v
}

// format returns the value of an addressable field, which may be private.
func format(v reflect.Value, start time.Time) string {
	var parts []string
	switch p := reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Interface().(type) {
	case *raft.RaftState:
		return p.String()
	case *raft.ServerID:
		return cmp.Or(string(*p), `""`)
	case *atomic.Bool:
		return fmt.Sprint(p.Load())
	case *list.List:
		return fmt.Sprintf("len %d", p.Len())
	case *time.Time:
		if p.IsZero() {
			return "never"
		}
		return human.Instant(sm.Time(p.Sub(start)))
	case *raft.Configuration:
		for _, s := range p.Servers {
			parts = append(parts, strings.TrimSuffix(string(s.ID)+":"+s.Suffrage.String(), ":Voter"))
		}
	case *map[raft.ServerID]uint64:
		for _, e := range elements(v) {
			parts = append(parts, fmt.Sprintf("%s:%d", e.key, e.value.Uint()))
		}
	default:
		if v.Kind() == reflect.Chan {
			return fmt.Sprintf("len %d, cap %d", v.Len(), v.Cap())
		}
		return fmt.Sprint(v)
	}
	return "[" + strings.Join(parts, " ") + "]"
}
