package pages

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"go.etcd.io/bbolt"

	"raftscope/internal/base/bounds"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func opened(t *testing.T) *scratchStore {
	s := new(scratchStore)
	t.Cleanup(s.reset)
	check(t, s.repeat(&StoreCall{Method: Open}))
	return s
}

func TestHookSeesEveryWrite(t *testing.T) {
	s := opened(t)
	before := s.store.Stats().TxStats
	check(t, s.repeat(storing([]entryLengths{{Term: 1, Index: 1, data: 10_000}})))

	after := s.store.Stats().TxStats
	if seen, counted := len(s.written), after.GetWrite()-before.GetWrite(); seen == 0 || int64(seen) != counted {
		t.Errorf("the hook saw %d writes, but bbolt counts %d. See writeHook", seen, counted)
	}
}

func TestAnotherBoltHasNoHook(t *testing.T) {
	type (
		renamed struct{ ops struct{ write writeFunc } }
		retyped struct {
			ops struct{ writeAt func([]byte) }
		}
	)
	for _, store := range []reflect.Value{
		reflect.ValueOf(&struct{}{}),
		reflect.ValueOf(&struct{ conn *renamed }{}),
		reflect.ValueOf(&struct{ conn *renamed }{&renamed{struct{ write writeFunc }{nil}}}),
		reflect.ValueOf(&struct{ conn *retyped }{&retyped{struct{ writeAt func([]byte) }{nil}}}),
	} {
		if _, err := writeHook(store); !errors.Is(err, errNoHook) {
			t.Errorf("%v: got %v", store.Type(), err)
		}
	}
}

// randomCall returns a call that changes some contents.
func randomCall(r *rand.Rand, c FileContents) *StoreCall {
	var log catalog.Range
	if len(c.Log) > 0 {
		log = catalog.Range{First: c.Log[0].First, Last: c.Log[len(c.Log)-1].Last}
	}
	middle := log.First + r.Uint64N(log.Last-log.First+1)

	switch choice := r.IntN(9); {
	case choice == 0:
		return &StoreCall{Method: Set, Key: catalog.KeyCurrentTerm, Value: catalog.Label{Term: c.Term + 1}}
	case choice == 1:
		return &StoreCall{Method: Set, Key: catalog.KeyLastVoteTerm, Value: catalog.Label{Term: c.VoteTerm + 1}}
	case choice == 2:
		name := c.Candidate + "n"
		return &StoreCall{Method: Set, Key: catalog.KeyLastVoteCand, Value: catalog.Label{Text: name}, Bytes: int64(len(catalog.KeyLastVoteCand + name))}
	case choice == 3 && log.Last > 0:
		return &StoreCall{Method: DeleteRange, Range: catalog.Range{First: middle, Last: log.Last}}
	case choice == 4 && log.Last > 0:
		return &StoreCall{Method: DeleteRange, Range: catalog.Range{First: log.First, Last: middle}}
	case choice == 5: // as after an installed snapshot
		log.Last += 10
	}

	entries := make([]entryLengths, 1+r.IntN(6))
	for i := range entries {
		entries[i].Index = log.Last + 1 + uint64(i)
		entries[i].data = r.Int64N(1 << r.IntN(14))
	}
	return storing(entries)
}

func (s *scratchStore) image(t *testing.T) []byte {
	image := make([]byte, s.transactions[len(s.transactions)-1].SizeAfter)
	_, err := s.file.ReadAt(image, 0)
	check(t, err)
	return image
}

// cutAfter returns a file after a power cut that follows some steps. It has all that was synced, and random pieces of the rest.
func cutAfter(r *rand.Rand, steps []SyscallStep, before, after []byte, piece int64) []byte {
	synced := 0
	for i, step := range steps {
		if step.Action.IsSync() {
			synced = i
		}
	}

	image := bytes.Clone(before)
	for i, step := range steps {
		survives := func() bool { return i < synced || r.IntN(2) == 0 }
		if step.Action == Grow && survives() {
			image = append(image, make([]byte, len(after)-len(before))...)
		}
		for at := step.Page.Offset(); at < step.Page.Offset()+step.Page.Bytes(); at += piece {
			if survives() {
				copy(image[at:], after[at:at+piece])
			}
		}
	}
	return image
}

// readWithBolt lets bbolt check a file, and returns what is in it.
func readWithBolt(t *testing.T, path string) (c FileContents) {
	db, err := bbolt.Open(path, 0, &bbolt.Options{ReadOnly: true, PreLoadFreelist: true})
	check(t, err)
	defer db.Close()

	check(t, db.View(func(tx *bbolt.Tx) error {
		for err := range tx.Check() {
			t.Error(err)
		}

		conf := tx.Bucket([]byte("conf"))
		c.Candidate = string(conf.Get([]byte(catalog.KeyLastVoteCand)))
		for key, term := range map[string]*uint64{catalog.KeyCurrentTerm: &c.Term, catalog.KeyLastVoteTerm: &c.VoteTerm} {
			if value := conf.Get([]byte(key)); value != nil {
				*term = binary.BigEndian.Uint64(value)
			}
		}
		return tx.Bucket([]byte("logs")).ForEach(func(key, _ []byte) error {
			index := binary.BigEndian.Uint64(key)
			if len(c.Log) == 0 || c.Log[len(c.Log)-1].Last+1 != index {
				c.Log = append(c.Log, catalog.Range{First: index})
			}
			c.Log[len(c.Log)-1].Last = index
			return nil
		})
	}))
	return c
}

func TestPowerCuts(t *testing.T) {
	tier.Slow(t)
	type finding struct{ said, found PowerCutOutcome }
	files := map[finding]int{}
	r := rand.New(rand.NewPCG(1, 1))
	path := filepath.Join(t.TempDir(), "raft.db")
	s := opened(t)

	for n := range tier.Size(200) {
		before := s.image(t)
		check(t, s.repeat(randomCall(r, s.transactions[n].After)))
		after := s.image(t)
		tx := s.transactions[n+1]

		steps := tx.Steps()
		for i, step := range steps {
			for _, piece := range []int64{bounds.PageSize, 512, 16} { // the last one tears the record in a meta page
				check(t, os.WriteFile(path, cutAfter(r, steps[:i+1], before, after, piece), 0o600))
				switch found := readWithBolt(t, path); {
				case reflect.DeepEqual(found, tx.Before):
					files[finding{step.Leaves, Old}]++
				case reflect.DeepEqual(found, tx.After):
					files[finding{step.Leaves, New}]++
				default:
					t.Fatalf("transaction %d, step %d: found %v, want %v or %v", tx.ID, i, found, tx.Before, tx.After)
				}
			}
		}
	}

	t.Log(files)
	for _, said := range []PowerCutOutcome{Old, Either, New} {
		for _, found := range []PowerCutOutcome{Old, New} {
			isPossible := said == Either || said == found
			if n := files[finding{said, found}]; isPossible != (n > 0) {
				t.Errorf("the column says %d, and %d files have %d", said, n, found)
			}
		}
	}
}

// bbolt rebalances the pages of a removal in the order of a map.
func TestRemovalsRepeat(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(tier.Size(12)) {
		results := map[string]bool{}
		for range 3 {
			r := rand.New(rand.NewPCG(seed, 2))
			entries := make([]entryLengths, 900) // enough for two levels of branches
			for i := range entries {
				entries[i].Index = uint64(i + 1)
				entries[i].data = r.Int64N(1500)
			}

			s := opened(t)
			check(t, s.repeat(storing(entries)))
			check(t, s.repeat(&StoreCall{Method: DeleteRange, Range: catalog.Range{First: 1, Last: 1 + r.Uint64N(400)}}))
			check(t, s.repeat(&StoreCall{Method: DeleteRange, Range: catalog.Range{First: 900 - r.Uint64N(400), Last: 900}}))
			results[fmt.Sprint(s.transactions[2].Pages, s.transactions[3].Pages)] = true
			s.reset()
		}
		if len(results) > 1 {
			t.Errorf("seed %d: %v", seed, results)
		}
	}
}
