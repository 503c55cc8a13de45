package compat

import (
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/verifier"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
	"raftscope/internal/stores/walfile"
)

// writer does to a store what raft does. The same seed gives the same entries.
type writer struct {
	random            *rand.Rand
	first, next, term uint64
}

func newWriter(seed uint64) *writer {
	return &writer{random: rand.New(rand.NewPCG(seed, 0)), first: 1, next: 1}
}

func (w *writer) step(d disk) error {
	switch n := w.random.IntN(20); {
	case w.term == 0 || n == 0:
		w.term++
		return errors.Join(d.SetUint64([]byte("CurrentTerm"), w.term), d.SetUint64([]byte("LastVoteTerm"), w.term),
			d.Set([]byte("LastVoteCand"), []byte{'n', '1' + byte(w.term%3)}))
	case n == 1 && w.next-w.first > 1: // a snapshot
		from := w.first
		w.first += 1 + w.random.Uint64N(w.next-w.first-1)
		return d.DeleteRange(from, w.first-1)
	case n == 2 && w.next-w.first > 1: // a new leader
		to := w.next - 1
		w.next -= 1 + w.random.Uint64N(min(w.next-w.first-1, 30))
		w.term++
		return errors.Join(d.SetUint64([]byte("CurrentTerm"), w.term), d.DeleteRange(w.next, to))
	case n == 3 && w.next > w.first && w.random.IntN(5) == 0: // an installed snapshot
		from, to := w.first, w.next-1
		w.first, w.next = w.next+1000, w.next+1000
		return d.DeleteRange(from, to)
	}
	var logs []*raft.Log
	for range 1 + w.random.IntN(16) {
		logs = append(logs, w.entry())
	}
	return d.StoreLogs(logs)
}

func (w *writer) entry() *raft.Log {
	log := &raft.Log{Index: w.next, Term: w.term, Type: []raft.LogType{raft.LogCommand, raft.LogNoop, raft.LogBarrier}[w.random.IntN(3)]}
	w.next++
	log.Data = make([]byte, w.random.IntN(1<<w.random.IntN(14)))
	for i := range log.Data {
		log.Data[i] = byte(w.random.Uint32())
	}
	if w.random.IntN(4) == 0 {
		log.Extensions = []byte("extension")
	}
	// MessagePack has three sizes of timestamps, and MarshalBinary has two.
	log.AppendedAt = []time.Time{{}, time.Unix(1.7e9, 0), time.Unix(1.7e9, 123), time.Unix(5e9, 1).In(time.FixedZone("", 3600))}[w.random.IntN(4)]
	return log
}

// After any sequence of appends and truncations, raftscope reads what the library reads. An entry has
// the same description, including its hash, in all formats.
func TestRandomWrites(t *testing.T) {
	for seed := range uint64(3) {
		var entries []evidence.Entry
		for _, l := range libraries {
			dir, w := t.TempDir(), newWriter(seed)
			var got *evidence.Store
			for range 15 {
				d := l.mustOpen(t, dir)
				for range 10 {
					must(t, w.step(d))
				}
				must(t, settle(d, w), d.Close())
				if got = mustRead(t, dir); got.Format != l.format || got.Damaged || len(got.Problems) > 0 {
					t.Fatalf("%s, seed %d: format %s, problems %q", l.name, seed, got.Format, got.Problems)
				}
				d = l.mustOpen(t, dir)
				compare(t, got, d)
				must(t, d.Close())
			}
			if entries != nil && !slices.Equal(got.Entries, entries) {
				t.Errorf("%s, seed %d: the entries differ from those of %s", l.name, seed, libraries[0].name)
			}
			entries = got.Entries
		}
	}
}

// settle waits until raft-wal has begun a new segment after a full one. It does so in the background,
// and even a deletion of nothing waits for it.
func settle(d disk, w *writer) error { return d.DeleteRange(w.next+1, w.next+1) }

// A crash can tear the last write of raft-wal at any byte. Both then find the same log.
func TestTornTail(t *testing.T) {
	dir := t.TempDir()
	d, err := openWAL(dir)
	must(t, err)
	for i := range uint64(3) {
		must(t, d.StoreLogs([]*raft.Log{{Index: 2*i + 1, Term: 1, Data: []byte("a")}, {Index: 2*i + 2, Term: 1}}))
	}
	must(t, d.Close())
	const segment, end = "wal/00000000000000000001-0000000000000000.wal", 248
	intact, err := os.ReadFile(filepath.Join(dir, segment))
	must(t, err)
	lengths := map[int]bool{}
	for at := 0; at <= end; at += 7 {
		torn := filepath.Join(t.TempDir(), "copy")
		must(t, os.CopyFS(torn, os.DirFS(dir)), os.WriteFile(filepath.Join(torn, segment), append(intact[:at:at], make([]byte, at%2*1000)...), 0o600))
		got := mustRead(t, torn)
		d, err := openWAL(torn)
		must(t, err)
		compare(t, got, d)
		must(t, d.Close())
		lengths[len(got.Entries)] = true
	}
	if len(lengths) < 3 {
		t.Errorf("only logs of these lengths were compared: %v", lengths)
	}
}

// Consul's verifier puts checksums into the extensions of its checkpoints. They do not change the hash.
func TestVerifier(t *testing.T) {
	var hashes []uint64
	for _, verify := range []bool{false, true} {
		dir := t.TempDir()
		d, err := openWAL(dir)
		must(t, err)
		var logs raft.LogStore = d
		if verify {
			isCheckpoint := func(l *raft.Log) (bool, error) { return l.Index == 2, nil }
			logs = verifier.NewLogStore(d, isCheckpoint, nil, &noMetrics{})
		}
		must(t, logs.StoreLogs([]*raft.Log{{Index: 1, Term: 1, Data: []byte("a")}, {Index: 2, Term: 1, Data: []byte("checkpoint")}}))
		got := mustRead(t, dir)
		compare(t, got, d)
		must(t, got.Log.Read(t.Context(), 2, 2, func(c evidence.Contents) bool {
			if verify != (len(c.Extensions) > 0) {
				t.Errorf("the checkpoint has the extensions %x", c.Extensions)
			}
			hashes = append(hashes, c.Hash)
			return true
		}), logs.(io.Closer).Close())
	}
	if hashes[0] != hashes[1] {
		t.Errorf("the hashes differ: %x", hashes)
	}
}

type noMetrics struct{}

func (*noMetrics) IncrementCounter(string, uint64) {}
func (*noMetrics) SetGauge(string, uint64)         {}

// raft-wal v0.4.2 lists every segment with the ID of its own codec, whichever codec it uses.
func TestOwnCodec(t *testing.T) {
	dir := t.TempDir()
	d, err := wal.Open(dir, wal.WithCodec(secretCodec{}), wal.WithSegmentSize(4096), wal.WithLogger(hclog.NewNullLogger()))
	must(t, err)
	must(t, d.StoreLog(&raft.Log{Index: 1, Term: 1}), d.Close())
	if _, err := store.Read(t.Context(), dir); !errors.Is(err, walfile.ErrCodec) {
		t.Errorf("%v, expected %v", err, walfile.ErrCodec)
	}
}

type secretCodec struct{ wal.Codec }

func (secretCodec) ID() uint64 { return wal.FirstExternalCodecID }

func (secretCodec) Encode(_ *raft.Log, w io.Writer) error {
	_, err := io.WriteString(w, "nobody can read this")
	return err
}
