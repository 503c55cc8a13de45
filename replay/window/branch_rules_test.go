//go:build slow

package window

import (
	"bytes"
	"errors"
	"reflect"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/persist"
)

func TestRuleStoreWritesEachBlobOnce(t *testing.T) {
	tier.OneShard(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	const size = 1000
	add := func(to *ruleStore, state persist.Image, letter string) (persist.Image, byteExtent) {
		state = persist.Image{Data: []byte(letter), Blobs: append(state.Blobs, bytes.Repeat([]byte(letter), size))}
		at, err := to.add(state)
		if err != nil || int(to.size/size) != len(state.Blobs) {
			t.Fatalf("%d blobs take %d bytes: %v", len(state.Blobs), to.size, err)
		}
		return state, at
	}
	resume := func(from *ruleStore, at byteExtent, want persist.Image) (*ruleStore, persist.Image) {
		s := new(ruleStore)
		got, err := s.resume(from.file, at)
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("state %s comes back as another one: %v", want.Data, err)
		}
		return s, got
	}

	parent := &ruleStore{file: new(Spool)}
	a, atA := add(parent, persist.Image{}, "a")
	b, atB := add(parent, a, "b")
	branch, inherited := resume(parent, atA, a)
	c, atC := add(branch, inherited, "c")
	resume(parent, atB, b)
	resume(branch, atC, c)

	parent.file.WriteAt([]byte("damage"), size/2)
	if _, err := new(ruleStore).resume(branch.file, atC); !errors.Is(err, errSpoolDamaged) {
		t.Errorf("after damage: %v", err)
	}
}
