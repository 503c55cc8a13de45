package boltfile

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"raftscope/internal/testing/tier"
)

func must(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func openBolt(t testing.TB, options bbolt.Options) *bbolt.DB {
	options.NoSync, options.NoGrowSync = true, true
	db, err := bbolt.Open(filepath.Join(t.TempDir(), "test.db"), 0o600, &options)
	must(t, err)
	t.Cleanup(func() { db.Close() })
	return db
}

func key(n int) []byte { return binary.BigEndian.AppendUint32(nil, uint32(n)) }

func line(bucket string, key, value []byte) string {
	return fmt.Sprintf("%s %x %d %.4x", bucket, key, len(value), value)
}

// check returns a line for each item of a state.
func check(t testing.TB, s *State) (lines []string, free int64, err error) {
	free, err = s.Check(t.Context(), Visitor{Item: func(bucket string, key, value []byte) error {
		lines = append(lines, line(bucket, key, value))
		return nil
	}})
	return lines, free, err
}

// change puts and deletes random keys, also in a nested bucket.
func change(tx *bbolt.Tx, random *rand.Rand) error {
	b, err := tx.CreateBucketIfNotExists([]byte{'a' + byte(random.IntN(2))})
	if err == nil && random.IntN(4) == 0 {
		b, err = b.CreateBucketIfNotExists([]byte("nested"))
	}
	from, remove := random.IntN(1000), random.IntN(3) == 0
	for n := range random.IntN(300) {
		switch {
		case err != nil:
		case remove:
			err = b.Delete(key(from + n))
		default:
			err = b.Put(key(from+n), bytes.Repeat([]byte{byte(random.Uint32())}, random.IntN(1<<random.IntN(12))))
		}
	}
	return err
}

// Whatever bbolt writes passes all checks. Both states have bbolt's contents, and the free bytes agree.
func TestAgainstBolt(t *testing.T) {
	tier.Slow(t)
	for _, options := range []bbolt.Options{{PageSize: 1024}, {PageSize: 4096, NoFreelistSync: true}, {PageSize: 16384, FreelistType: bbolt.FreelistMapType}} {
		db, random := openBolt(t, options), rand.New(rand.NewPCG(1, uint64(options.PageSize)))
		var before []string
		for range 60 {
			must(t, db.Update(func(tx *bbolt.Tx) error { return change(tx, random) }))
			var want []string
			var used int64
			must(t, db.View(func(tx *bbolt.Tx) error {
				used = tx.Size() - int64(db.Stats().FreeAlloc)
				return tx.ForEach(func(name []byte, b *bbolt.Bucket) error {
					return b.ForEach(func(k, v []byte) error { want = append(want, line(string(name), k, v)); return nil })
				})
			}))
			f, err := Open(db.Path())
			must(t, err)
			got, free, err := check(t, f.States()[0])
			older, _, olderErr := check(t, f.States()[1])
			must(t, err, olderErr)
			if !slices.Equal(got, want) || !slices.Equal(older, before) || f.Size()-free != used {
				t.Fatalf("%d and %d items in %d bytes, expected %d and %d in %d", len(got), len(older), f.Size()-free, len(want), len(before), used)
			}
			from := key(random.IntN(1400))
			got = nil
			if err := f.States()[0].Range(t.Context(), "b", from, func(k, v []byte) bool { got = append(got, line("b", k, v)); return true }); err != ErrNoBucket {
				must(t, err)
			}
			if at, _ := slices.BinarySearch(want, fmt.Sprintf("b %x", from)); !slices.Equal(got, want[at:]) {
				t.Fatalf("%d items from %x, expected %d", len(got), from, len(want[at:]))
			}
			must(t, f.Close())
			before = want
		}
	}
}

// Values that do not fit into the buffer are read one by one. A long free list has its count in front.
func TestLargePages(t *testing.T) {
	tier.Slow(t)
	db := openBolt(t, bbolt.Options{PageSize: 512})
	large := append(make([]byte, bufferMax), "end"...)
	put := func(bucket string, values ...[]byte) error {
		return db.Update(func(tx *bbolt.Tx) error {
			b, err := tx.CreateBucket([]byte(bucket))
			for i, value := range values {
				err = errors.Join(err, b.Put(key(i), value))
			}
			return err
		})
	}
	must(t, put("kept", large, large, []byte("small")), put("deleted", make([]byte, 0x10000*512)))
	must(t, db.Update(func(tx *bbolt.Tx) error { return tx.DeleteBucket([]byte("deleted")) }))
	f, err := Open(db.Path())
	must(t, err)
	defer f.Close()
	if lines, free, err := check(t, f.States()[0]); err != nil || len(lines) != 3 || free < 0x10000*512 {
		t.Errorf("%q, %d bytes free, %v", lines, free, err)
	}
	for i, want := range [][]byte{large, large, []byte("small"), nil} {
		if got, err := f.States()[0].Get(t.Context(), "kept", string(key(i))); err != nil || !bytes.Equal(got, want) {
			t.Errorf("value %d has %d bytes, expected %d: %v", i, len(got), len(want), err)
		}
	}
}

// counter counts the bytes that are read.
type counter struct {
	*bytes.Reader
	read int
}

func (c *counter) ReadAt(b []byte, at int64) (int, error) {
	c.read += len(b)
	return c.Reader.ReadAt(b, at)
}

// stateOf returns the newest state of a file in memory, or nil.
func stateOf(b []byte) (*State, *counter) {
	r := &counter{Reader: bytes.NewReader(b)}
	states := readStates(r)
	if len(states) == 0 {
		return nil, nil
	}
	states[0].size, r.read = int64(len(b)), 0
	return states[0], r
}

// sample is a file with a bucket that has one branch and several leaves.
type sample struct {
	file               []byte
	root, branch, list []byte // its pages
	leaves             [][]byte
}

const sampleSize = 1024 // of its pages

func newSample(t testing.TB) sample {
	db := openBolt(t, bbolt.Options{PageSize: sampleSize})
	must(t, db.Update(func(tx *bbolt.Tx) error {
		b, err := tx.CreateBucket([]byte("a"))
		for i := range 100 {
			err = errors.Join(err, b.Put(key(i), make([]byte, 30)))
		}
		return err
	}))
	b, err := os.ReadFile(db.Path())
	must(t, err)
	state, _ := stateOf(b)
	at := func(id uint64) []byte { return b[id*sampleSize:][:sampleSize] }
	s := sample{file: b, root: at(state.root), list: at(state.freeList)}
	s.branch = at(le.Uint64(s.root[pageHeader+elementSize+len("a"):]))
	for i := range int(s.branch[10]) {
		s.leaves = append(s.leaves, at(le.Uint64(s.child(i))))
	}
	return s
}

// child returns the place where the branch has the number of a leaf.
func (s sample) child(i int) []byte { return s.branch[pageHeader+i*elementSize+8:][:8] }

// keyEnd returns the last byte of a key in a leaf.
func (s sample) keyEnd(leaf, i int) *byte {
	p := treePage{flags: flagLeaf, head: s.leaves[leaf]}
	return &p.head[p.element(i).value-1]
}

func TestDamage(t *testing.T) {
	for want, damage := range map[string]func(s sample){
		"page 5 has been overwritten":                   func(s sample) { s.leaves[1][0]++ },
		"page 5 is neither a branch nor a leaf":         func(s sample) { s.leaves[1][8] = flagFreeList },
		"page 5 is empty":                               func(s sample) { s.leaves[1][10] = 0 },
		"page 5 is too small for its 265 keys":          func(s sample) { s.leaves[1][11] = 1 },
		"page 5 is larger than its contents":            func(s sample) { s.leaves[1][12] = 1 },
		"page 5 extends past the end of the file":       func(s sample) { s.leaves[1][15] = 0xff },
		"key 1 of page 5 is out of place":               func(s sample) { s.leaves[1][pageHeader+elementSize+4]-- },
		"the keys of page 5 are out of order":           func(s sample) { *s.keyEnd(1, 2) -= 1 },
		"page 5 has other keys than its parent expects": func(s sample) { *s.keyEnd(1, 0) -= 1 },
		"page 6 has other keys than its parent expects": func(s sample) { *s.keyEnd(2, 8) += 1 },
		"page 4 is used twice":                          func(s sample) { copy(s.child(1), s.child(0)) },
		"page 14 is used twice":                         func(s sample) { copy(s.child(0), s.branch) },
		"page 1 is not one of its 17 pages":             func(s sample) { s.child(0)[0] = 1 },
		"page 15 has keys in place of buckets":          func(s sample) { s.root[pageHeader] = 0 },
		"a bucket in page 15 is malformed":              func(s sample) { s.root[pageHeader+12] = 3 },
		"page 16 is not its free list":                  func(s sample) { s.list[8] = flagLeaf },
		"page 4 is both in use and free":                func(s sample) { s.list[pageHeader] = 4 },
		"some of its pages are neither in use nor free": func(s sample) { s.list[10]-- },
	} {
		s := newSample(t)
		damage(s)
		state, _ := stateOf(s.file)
		if _, _, err := check(t, state); !errors.Is(err, ErrDamaged) || err.Error() != "damaged: "+want {
			t.Errorf("%v, expected %s", err, want)
		}
	}
}

func TestRangeReadsLittle(t *testing.T) {
	state, r := stateOf(newSample(t).file)
	if value, err := state.Get(t.Context(), "a", string(key(55))); err != nil || len(value) != 30 || r.read != 3*sampleSize {
		t.Errorf("%x, %v after reading %d bytes, expected the root, the branch and one leaf", value, err, r.read)
	}
}

func TestChanged(t *testing.T) {
	db := openBolt(t, bbolt.Options{})
	f, err := Open(db.Path())
	must(t, err)
	defer f.Close()
	before := f.Changed()
	must(t, db.Update(func(*bbolt.Tx) error { return nil }))
	if before || !f.Changed() {
		t.Errorf("changed before a write: %v, after it: %v", before, f.Changed())
	}
	// Asking for the lock must not keep a server from starting.
	path := db.Path()
	must(t, db.Close())
	if f.InUse() {
		t.Error("a closed database is in use")
	}
	db, err = bbolt.Open(path, 0, &bbolt.Options{Timeout: 1})
	must(t, err)
	must(t, db.Close())
}

// Reading any file ends, with one of the package's errors. The input changes numbers in a valid
// file: two bytes for the position, and four for the new value.
func FuzzCheck(f *testing.F) {
	intact := newSample(f).file[:17*sampleSize]
	for id := range uint16(17) {
		f.Add(le.AppendUint32(le.AppendUint16(nil, id*sampleSize+8), flagBranch|1<<16))
		f.Add(le.AppendUint32(le.AppendUint16(nil, id*sampleSize+32), 14))
	}
	f.Fuzz(func(t *testing.T, edits []byte) {
		b := bytes.Clone(intact)
		for ; len(edits) >= 6; edits = edits[6:] {
			copy(b[int(le.Uint16(edits))%len(b):], edits[2:6])
		}
		for _, m := range [][]byte{b[pageHeader:], b[sampleSize+pageHeader:]} { // otherwise, no change to a meta page would count
			le.PutUint64(m[56:], sum(m[:56]))
		}
		state, r := stateOf(b)
		if state == nil {
			return
		}
		_, free, err := check(t, state)
		if err != nil && (!errors.Is(err, ErrDamaged) || strings.Contains(err.Error(), "\n")) || free > int64(len(b)) {
			t.Errorf("%d bytes free, %v", free, err)
		}
		if r.read > 4*len(b) {
			t.Errorf("%d bytes were read of %d", r.read, len(b))
		}
		state.Get(t.Context(), "a", string(key(55)))
	})
}
