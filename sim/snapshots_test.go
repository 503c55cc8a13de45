package sim

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
)

// vault is raft's file store with sinks and readers of its own, and perhaps with a flaw.
type vault struct {
	*raft.FileSnapshotStore
	dir, flaw string
}

type vaultSink struct {
	raft.SnapshotSink
	of *vault
}

type vaultReader struct {
	io.ReadCloser
	of *vault
}

var vaults sync.Map // by directory, while they are open

func openVault(dir, flaw string) (raft.SnapshotStore, error) {
	if _, open := vaults.Load(dir); open {
		return nil, errors.New("it is still open")
	}
	all, _ := filepath.Glob(filepath.Join(dir, "snapshots", "*"))
	for _, path := range all {
		switch flaw {
		case "adopts":
			os.Rename(path, strings.TrimSuffix(path, ".tmp"))
		case "forgets":
			os.RemoveAll(path)
		}
	}
	files, err := raft.NewFileSnapshotStore(dir, 2, io.Discard)
	v := &vault{files, dir, flaw}
	vaults.Store(dir, v)
	return v, err
}

func (v *vault) Close() error {
	vaults.Delete(v.dir)
	return nil
}

func (v *vault) Create(version raft.SnapshotVersion, index, term uint64, c raft.Configuration, at uint64, t raft.Transport) (raft.SnapshotSink, error) {
	switch {
	case v.flaw == "panics":
		panic("boom")
	case v.flaw == "fails" && filepath.Base(v.dir) == "fsm":
		return nil, errors.New("no room")
	case v.flaw == "drops members":
		c = raft.Configuration{}
	}
	sink, err := v.FileSnapshotStore.Create(version, index, term, c, at, t)
	return &vaultSink{sink, v}, err
}

func (v *vault) List() ([]*raft.SnapshotMeta, error) {
	all, err := v.FileSnapshotStore.List()
	if v.flaw == "oldest first" {
		slices.Reverse(all)
	}
	return all, err
}

func (v *vault) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, r, err := v.FileSnapshotStore.Open(id)
	if err == nil && v.flaw == "no size" {
		meta.Size = 0
	}
	return meta, &vaultReader{r, v}, err
}

// vaulted only works with the sinks and readers of its own vault.
type vaulted struct {
	raft.FSM
	vault func() *vault // a function is no part of the state
}

type vaultedSnapshot struct {
	raft.FSMSnapshot
	vault *vault
}

func (f vaulted) Snapshot() (raft.FSMSnapshot, error) {
	s, err := f.FSM.Snapshot()
	return vaultedSnapshot{s, f.vault()}, err
}

func (s vaultedSnapshot) Persist(sink raft.SnapshotSink) error {
	if sink.(*vaultSink).of != s.vault {
		panic("the sink of another store")
	}
	if s.vault.flaw == "raft closes" {
		sink = unclosed{sink}
	}
	return s.FSMSnapshot.Persist(sink)
}

type unclosed struct{ raft.SnapshotSink }

func (unclosed) Close() error { return nil }

func (f vaulted) Close() { app.Close(f.FSM) }

func (f vaulted) Restore(r io.ReadCloser) error {
	if r.(raft.ReadCloserWrapper).WrappedReadCloser().(*vaultReader).of != f.vault() {
		panic("the reader of another store")
	}
	return f.FSM.Restore(r)
}

func withVault(name, flaw string) App {
	inner := planted.Named(name)
	a := public(inner)
	a.Snapshots = func(dir string) (raft.SnapshotStore, error) { return openVault(dir, flaw) }
	a.New = func(node, dir string) (raft.FSM, error) {
		fsm, err := inner.New(node, dir)
		found, _ := vaults.Load(dir)
		v, _ := found.(*vault)
		return vaulted{fsm, func() *vault { return v }}, err
	}
	if inner.State != nil {
		a.State = func(fsm raft.FSM) any { return inner.State(fsm.(vaulted).FSM) }
	}
	return a
}

func TestAnOwnSnapshotStorePasses(t *testing.T) {
	tier.FullOnly(t)
	for _, flaw := range []string{"none", "raft closes"} {
		t.Run(flaw, func(t *testing.T) {
			t.Parallel()
			Test(t, withVault("memory", flaw), *length)
		})
	}
}

func TestAnOwnSnapshotStoreIsChecked(t *testing.T) {
	tier.Slow(t)
	const (
		writes   = "write n1 apply \"add k0 1 r1\" wait\nwrite n1 apply \"add k0 2 r2\" wait\n"
		snapshot = writes + "snapshot n1 wait\n"
		lagging  = "crash n3\n" + snapshot + writes + "snapshot n1 wait\n"
		again    = "restart n3\nrun until state n3 CRASHED\nrestart n3\nadvance 1s\n"
	)
	without := withVault("memory", "")
	without.Snapshots = nil
	for name, c := range map[string]struct {
		app                   App
		options, script, want string
	}{
		"all commands": {withVault("memory", ""), "", lagging + "restart n3\nadvance 15s\nrestore from=n1 wait\nadvance 1s\nstop n3\n" +
			"restore from=n3 wait\nadvance 1s\nstop n1\nstop n2\nrecover n1 n2 n3\nstart all\nadvance 5s\nexpect states equal\n", ""},
		"crash in an install": {withVault("memory", ""), "", lagging + "crash snapshot n3 before count=1\n" + again, ""},

		"adopts":        {withVault("memory", "adopts"), "", lagging + "crash snapshot n3 before count=1\n" + again, "which was never completely written (the store from "},
		"unrestored":    {withVault("bbolt", ""), "NoSnapshotRestoreOnStart=true", lagging + "crash snapshot n3 after count=1\n" + again, "which was never restored"},
		"forgets":       {withVault("memory", "forgets"), "", snapshot + "crash n1\nrestart n1\nadvance 1s\n", "List returns nothing instead of snapshot 2/4"},
		"fails":         {withVault("memory", "fails"), "", snapshot, "Create of snapshot 2/4 fails: no room"},
		"panics":        {withVault("memory", "panics"), "", writes, "panics: boom (snapshots_test.go:"},
		"oldest first":  {withVault("memory", "oldest first"), "", writes, "List begins with snapshot"},
		"no size":       {withVault("memory", "no size"), "", writes, "with the Size 0"},
		"drops members": {withVault("memory", "drops members"), "", writes, "without the configuration that Create got"},
		"not set":       {without, "", writes, "from your own snapshot store"},
	} {
		t.Run(name, func(t *testing.T) {
			v := run(t, fmt.Sprintf("cluster leader=n1 TrailingLogs=1 app=%s %s\nadvance 3s\n%s", register(t, c.app).Name, c.options, c.script))
			if c.want == "" {
				if len(v.Diagnoses) > 0 || v.Failed > 0 {
					t.Errorf("got %v and %d failed expectations", v.Diagnoses, v.Failed)
				}
				return
			}
			if len(v.Diagnoses) == 0 {
				t.Fatalf("nothing fails, want %q", c.want)
			}
			if d := v.Diagnoses[0]; d.Class.Rule != "snapshot-store" || !d.Class.InApp() || !strings.Contains(d.Violation.Sentence, c.want) {
				t.Errorf("got %v: %s, want %q", d.Class, d.Violation.Sentence, c.want)
			}
		})
	}
}
