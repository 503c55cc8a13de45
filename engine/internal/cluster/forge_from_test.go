package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"raftscope/engine/app/nodedir"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// alien is a raft.db of another application, with its own commands and server names.
type alien struct {
	servers []string
	terms   []uint64 // of the entries
	first   uint64   // zero means 1
	term    uint64
	config  int64 // index of the configuration; zero means 1, -1 means none
}

// write writes the file and returns its path.
func (a alien) write(t *testing.T, dir string) string {
	t.Helper()
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, nodedir.Database)
	db, err := nodedir.Unsynced.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if a.config == 0 {
		a.config = 1
	}
	a.first = max(a.first, 1)
	var logs []*raft.Log
	for i, term := range a.terms {
		log := &raft.Log{Index: a.first + uint64(i), Term: term, Data: fmt.Appendf(nil, `{"put":"%d","in":%d}`, a.first+uint64(i), term)}
		if log.Index == uint64(a.config) {
			log.Type, log.Data = raft.LogConfiguration, raft.EncodeConfiguration(a.configuration())
		}
		logs = append(logs, log)
	}
	if err := errors.Join(db.StoreLogs(logs), db.SetUint64(nodedir.KeyTerm, a.term), db.SetUint64(nodedir.KeyVoteTerm, a.term),
		db.Set(nodedir.KeyVote, []byte(a.servers[0]+":8300")), db.Set([]byte("others"), []byte("own"))); err != nil {
		t.Fatal(err)
	}
	return path
}

// snapshot writes a snapshot of that application next to the store.
func (a alien) snapshot(t *testing.T, dir string, index, term uint64) {
	t.Helper()
	snaps, err := nodedir.Unsynced.Snapshots(dir, hclog.NewNullLogger())
	if err != nil {
		t.Fatal(err)
	}
	_, addresses := raft.NewInmemTransport("")
	sink, err := snaps.Create(1, index, term, a.configuration(), 1, addresses)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := sink.Write([]byte(`{"of":"another application"}`)); err != nil {
		t.Fatal(err)
	}
	if err := sink.Close(); err != nil {
		t.Fatal(err)
	}
}

func (a alien) configuration() (c raft.Configuration) {
	for _, s := range a.servers {
		c.Servers = append(c.Servers, raft.Server{ID: raft.ServerID(s), Address: raft.ServerAddress(s + ":8300")})
	}
	return c
}

// forges runs a forge command for one node, and checks its note.
func (w *testWorld) forges(line, want string) {
	w.t.Helper()
	w.do(line)
	if _, got, _ := strings.Cut(w.Timeline().Event(w.Timeline().Events()-1).Text, ": "); got != want {
		w.t.Errorf("%s:\n got %s\nwant %s", line, got, want)
	}
}

// A cluster can start from the files of another one. Its servers are renamed to our nodes.
func TestForgeFrom(t *testing.T) {
	dir := t.TempDir()
	servers := []string{"alpha", "beta", "gamma"}
	a := alien{servers: servers, terms: []uint64{1, 1, 2, 2}, term: 2}.write(t, filepath.Join(dir, "a"))
	b := alien{servers: servers, terms: []uint64{1, 1, 2, 2, 2}, term: 2}.write(t, filepath.Join(dir, "b"))
	before, _ := os.ReadFile(a)
	inWorld(t, "cluster nodes=3 start=off", func(w *testWorld) {
		w.forges(`forge n2 from="`+a+`"`, "entries 1..4 of terms 1,1,2,2, term 2; n1 stands for alpha, n2 stands for beta, n3 stands for gamma")
		w.forges(`forge n3 from=`+filepath.Dir(b)+` servers=alpha,beta,gamma`, "entries 1..5 of terms 1,1,2,2,2, term 2")
		w.do("start n2 n3", "run until leader", "run until entry n2:2/5 applied", "write leader set x 1 wait")
		w.expect("entry n2:2/5 applied", "applied n2 >= 5", "leader n3", "told exec@1 ok")
		if label := w.last(catalog.Entry, "n3").Label(); label != "set x=1" {
			t.Errorf("the last entry is %q", label)
		}
		m := w.Timeline().View().ByKind(catalog.Entry)[1]
		if label := m.Label(); label != `{"put":"2","in":1} (18 B, 80b9cc5e)` {
			t.Errorf("entry 2 is %q", label)
		}
		w.do("crash n2")
		w.fails(ErrRefused, "forge n2 from="+a+" servers=beta,alpha", "beta is already n2")
	})
	if after, _ := os.ReadFile(a); string(after) != string(before) {
		t.Error("the original was written to")
	}
}

// A log that does not begin at 1 needs the snapshot next to it.
func TestForgeFromASnapshot(t *testing.T) {
	dir := t.TempDir()
	s := alien{servers: []string{"a", "n1"}, terms: []uint64{3, 3}, first: 10, term: 3, config: -1}
	path := s.write(t, dir)
	inWorld(t, "cluster nodes=2 start=off", func(w *testWorld) {
		w.forges("forge n1 from="+path, "entries 10..11 of terms 3,3, an invented snapshot up to 9 instead of the missing one, term 3")
		s.snapshot(t, dir, 4, 2)
		w.fails(ErrRefused, "forge n1 from="+path, "neither its log nor a snapshot has entries 5–9")
		s.snapshot(t, dir, 9, 2)
		w.forges("forge n1 from="+path, "entries 10..11 of terms 3,3, a snapshot up to 9 without its data, term 3; n2 stands for a")
		w.do("forge n2 from="+path, "start all", "run until leader", "run until applied all >= 11")
		w.expect("count entry n1 COMPACTED = 0", "logs equal")
	})
}

// A snapshot can cover more than the log.
func TestForgeFromASnapshotBehindTheLog(t *testing.T) {
	servers := []string{"n1", "n2", "n3"}
	const far = 5_000_000_000
	for name, c := range map[string]struct {
		s    alien
		upTo uint64 // the snapshot
		says string
		last uint64
	}{
		"no log":             {alien{servers: servers, term: 7, config: -1}, far, "no entries, a snapshot up to 5000000000 without its data, term 7", far},
		"a log that ends":    {alien{servers: servers, terms: []uint64{1, 1, 2}, term: 7}, far, "entries 1..3 of terms 1,1,2, a snapshot up to 5000000000 without its data, term 7", far},
		"a log that goes on": {alien{servers: servers, terms: []uint64{1, 1, 7}, term: 7}, 2, "entries 1..3 of terms 1,1,7, a snapshot up to 2 without its data, term 7", 3},
	} {
		dir := t.TempDir()
		path := c.s.write(t, dir)
		c.s.snapshot(t, dir, c.upTo, 7)
		inWorld(t, "cluster nodes=3 start=off", func(w *testWorld) {
			w.fails(ErrRefused, "forge n1 from="+path+" term=6", "term 6 is too low: the last entry of n1 has term 7")
			w.do("forge n1 n2 n3 from="+path, "start all", "run until leader")
			if text, _ := w.last(catalog.Node, "n2").Now().Attr("forged"); text.String() != c.says {
				t.Errorf("%s: it says %q", name, text)
			}
			w.do("write leader set x 1 wait")
			w.expect(fmt.Sprintf("last n1 = %d", c.last+2), "told exec@1 ok")
			w.do("advance 1s", "crash n1", "restart n1", "advance 1s") // now its log has a long gap
			w.expect("logs equal", "violations = 0")
		})
	}
}

// A node that has installed a snapshot can have old entries of another leader, and then a gap.
func TestForgeFromAGap(t *testing.T) {
	dir := t.TempDir()
	a := alien{servers: []string{"n1", "n2", "n3"}, terms: []uint64{1, 5, 5, 3, 3, 3, 3, 3, 6}, term: 7}
	path := a.write(t, dir)
	db, err := nodedir.Unsynced.Open(dir)
	if err == nil {
		err = errors.Join(db.DeleteRange(4, 6), db.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	inWorld(t, "cluster nodes=3 start=off", func(w *testWorld) {
		a.snapshot(t, dir, 4, 3)
		w.fails(ErrRefused, "forge n1 from="+path, "neither its log nor a snapshot has entries 5–6")
		a.snapshot(t, dir, 6, 3)
		w.do("forge n1 n2 n3 from="+path, "start all", "advance 50ms")
		text, _ := w.last(catalog.Node, "n2").Now().Attr("forged")
		if says := "6 entries from 1 to 9 with gaps, a snapshot up to 6 without its data, term 7"; text.String() != says {
			t.Errorf("it says %q", text)
		}
		w.expect("last n1 = 9", "count entry n1 = 6")
		w.do("run until leader", "write leader set x 1 wait", "run until applied all >= 11")
		w.expect("logs equal", "told exec@1 ok")
	})
}

func TestForgeFromBadFiles(t *testing.T) {
	dir := t.TempDir()
	at := func(name string, data string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(data), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	sound := alien{servers: []string{"a", "b", "c"}, terms: []uint64{1, 1, 2}, term: 2}
	store := func(name string, change func(*alien)) string {
		a := sound
		if change != nil {
			change(&a)
		}
		return a.write(t, filepath.Join(dir, name))
	}
	whole, err := os.ReadFile(store("sound", nil))
	if err != nil {
		t.Fatal(err)
	}
	// It changes the file twice, because the state before the last change would be read instead.
	raw := func(name string, change func(logs, conf *bbolt.Bucket) error) string {
		path := store(name, nil)
		db, err := bbolt.Open(path, 0o600, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		update := func(tx *bbolt.Tx) error { return change(tx.Bucket([]byte("logs")), tx.Bucket([]byte("conf"))) }
		if err := errors.Join(db.Update(update), db.Update(update)); err != nil {
			t.Fatal(err)
		}
		return path
	}
	key := func(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }
	other := filepath.Join(dir, "other.db")
	if db, err := bbolt.Open(other, 0o600, nil); err != nil {
		t.Fatal(err)
	} else {
		db.Close()
	}
	deprecated := &raft.Log{Index: 3, Term: 2, Type: raft.LogAddPeerDeprecated, Data: []byte("x")}
	for path, says := range map[string]string{
		filepath.Join(dir, "none"): "no such file or directory",
		dir:                        "expected one",
		at("empty.db", ""):         "is empty",
		at("small.db", "raft"):     "is text",
		at("text.db", strings.Repeat("no database\n", 1e4)):  "is text",
		at("cut.db", string(whole[:2*4096+100])):             "damaged",
		other:                                                "without a raft log",
		store("no-config", func(a *alien) { a.config = -1 }): "it has no configuration, so raft would not know the members",
		store("down", func(a *alien) { a.terms = []uint64{1, 3, 2}; a.term = 3 }):                                "entry 3 has term 2, but the entry before it has term 3",
		store("old-term", func(a *alien) { a.term = 1 }):                                                         "term 1 is too low: the last entry",
		store("many", func(a *alien) { a.servers = []string{"a", "b", "c", "d"} }):                               "no node is left for the server d",
		raw("deprecated", func(logs, _ *bbolt.Bucket) error { return logs.Put(key(3), encoded(t, deprecated)) }): "a part of its log cannot be read",
		raw("config", func(logs, _ *bbolt.Bucket) error {
			return logs.Put(key(1), encoded(t, &raft.Log{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: []byte("\xff\xff")}))
		}): "a part of its log cannot be read",
	} {
		inWorld(t, "cluster nodes=3 start=off", func(w *testWorld) {
			err := w.Do(enginetest.Commands(t, `forge n1 from="`+path+`"`)[0])
			if !errors.Is(err, ErrRefused) || !strings.Contains(err.Error(), says) || strings.ContainsAny(err.Error(), "\n\x1b") {
				t.Errorf("%s: %v, want %q", path, err, says)
			}
			if w.Now() != 0 {
				t.Errorf("%s: it took until %v", path, w.Now())
			}
			if left, _ := os.ReadDir(w.opt.Dir); len(left) > 0 {
				t.Errorf("%s: %v is left behind", path, left)
			}
		})
	}
}

// encoded returns an entry in raft-boltdb's encoding.
func encoded(t *testing.T, log *raft.Log) (data []byte) {
	t.Helper()
	dir := t.TempDir()
	db, err := nodedir.Unsynced.Open(dir)
	if err == nil {
		index := log.Index
		err = errors.Join(db.StoreLog(log), db.Close())
		raw, openErr := bbolt.Open(filepath.Join(dir, nodedir.Database), 0o600, nil)
		if openErr != nil {
			t.Fatal(openErr)
		}
		defer raw.Close()
		raw.View(func(tx *bbolt.Tx) error {
			data = append(data, tx.Bucket([]byte("logs")).Get(binary.BigEndian.AppendUint64(nil, index))...)
			return nil
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// A damaged file is either refused, or raft starts with it.
func TestForgeFromDamagedFiles(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	a := alien{servers: []string{"a", "b", "c"}, term: 9}
	for i := range 900 {
		a.terms = append(a.terms, 1+uint64(i/100))
	}
	whole, err := os.ReadFile(a.write(t, dir))
	if err != nil {
		t.Fatal(err)
	}
	rnd := rand.New(rand.NewPCG(1, 2))
	refused := 0
	tries := tier.Size(150)
	for i := range tries {
		bad := append([]byte{}, whole...)
		for range 1 + rnd.IntN(4) {
			at := rnd.IntN(len(bad))
			if rnd.IntN(2) == 0 { // most important data is at the beginning of pages
				at = at/4096*4096 + rnd.IntN(64)
			}
			bad[at] ^= byte(1 << rnd.IntN(8))
		}
		if rnd.IntN(8) == 0 {
			bad = bad[:rnd.IntN(len(bad))]
		}
		path := filepath.Join(dir, "bad.db")
		if err := os.WriteFile(path, bad, 0o600); err != nil {
			t.Fatal(err)
		}
		inWorld(t, "cluster nodes=3 start=off", func(w *testWorld) {
			err := w.Do(enginetest.Commands(t, "forge n1 from="+path)[0])
			switch {
			case errors.Is(err, ErrRefused):
				refused++
			case err != nil:
				t.Errorf("try %d: %v", i, err)
			default:
				w.do("start n1", "advance 20ms")
			}
		})
	}
	if refused == 0 || refused == tries {
		t.Errorf("%d of %d were refused", refused, tries)
	}
}

// An interrupted copy changes nothing, and a journal repeats that.
func TestForgeFromIsInterrupted(t *testing.T) {
	if !withoutPreemption(t) {
		return
	}
	path := alien{servers: []string{"a", "b", "c"}, terms: slices.Repeat([]uint64{1}, 20*pollEvery), term: 1}.write(t, t.TempDir())
	cmd := enginetest.Commands(t, "forge n1 n2 from="+strconv.Quote(path))[0]
	var end Moment
	var digests []string
	for _, repeats := range []bool{false, true} {
		inWorld(t, "cluster start=off", func(w *testWorld) {
			var err error
			if repeats {
				err = w.DoUntil(cmd, end)
			} else {
				w.opt.Poll = func() error {
					if _, err := os.Stat(filepath.Join(w.nodes["n2"].dir+".forged", nodedir.Database)); err == nil {
						return ErrInterrupted
					}
					return nil
				}
				err = w.Do(cmd)
				end = Moment{w.Now(), w.timeline.events}
			}
			if left, _ := filepath.Glob("*/" + nodedir.Database); !errors.Is(err, ErrInterrupted) || left != nil {
				t.Errorf("got %v and the files %q", err, left)
			}
			w.opt.Poll = nil
			w.do(cmd.String())
			digests = append(digests, w.Digest().String())
		})
	}
	if digests[0] != digests[1] {
		t.Errorf("the journal gives another run: %q", digests)
	}
}
