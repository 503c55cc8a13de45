package tier

import (
	"fmt"
	"hash/crc32"
	"path"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// A shard is a part of the full tier. Each call that can skip a test is a gate, and the first gate on the way to a test decides
// which shard has it:
//
//	TestParse            no gate     it is cheap, so every shard runs it
//	TestUndo             Slow        one shard runs it, with all its subtests
//	TestEveryBug         SlowSweep   every shard runs it, but skips most cases
//	TestEveryBug/case-7  Sample      one shard runs it
//
// Only the name decides, so the shards agree without knowing of each other. Together they run every test.

// shard is the part numbered index, from 1, of count parts.
type shard struct{ index, count int }

func (s shard) String() string { return fmt.Sprintf("%d/%d", s.index, s.count) }

// parseShard reads a value like 3/12.
func parseShard(text string) (s shard, ok bool) {
	fmt.Sscanf(text, "%d/%d", &s.index, &s.count)
	return s, s.String() == text && 1 <= s.index && s.index <= s.count
}

// shardOf returns the shard that has a test. Names that end with consecutive numbers get consecutive shards, because the seeds
// of a sweep take about equally long.
func shardOf(name string, count int) shard {
	stem := strings.TrimRight(name, "0123456789")
	number, _ := strconv.ParseUint(name[len(stem):], 10, 32) // zero without one
	position := uint64(crc32.ChecksumIEEE([]byte(stem))) + number
	return shard{index: int(position%uint64(count)) + 1, count: count}
}

// admission is a test that has passed a gate in a shard.
type admission struct {
	shard shard
	name  string
}

// admitted is a set of admissions.
var admitted sync.Map

// OneShard skips a test in all shards but one. Slow, Sample and their variants do that too. So only call it in a costly test that
// calls none of them, or before subtests that must run together.
func OneShard(t testing.TB) {
	t.Helper()
	running, isShard := parseShard(value())
	if !isShard || isAdmitted(running, t.Name()) {
		return
	}

	owner := shardOf(t.Name(), running.count)
	if owner != running {
		t.Skipf("it runs with %s=%s", variable, owner)
		return
	}
	admitted.Store(admission{running, t.Name()}, true)
}

// isAdmitted reports whether a test, or one above it, has passed a gate.
func isAdmitted(in shard, name string) bool {
	for ; name != "."; name = path.Dir(name) {
		if _, ok := admitted.Load(admission{in, name}); ok {
			return true
		}
	}
	return false
}
