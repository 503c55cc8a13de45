package cluster

import (
	"strings"
	"testing"

	"raftscope/internal/app"
	"raftscope/internal/testing/planted"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// withApp runs f with a cluster of an app, which n1 leads.
func withApp(t *testing.T, a app.App, options string, f func(w *testWorld)) {
	t.Helper()
	inWorld(t, "cluster leader=n1 app="+app.Register(a, nil)+" "+options, func(w *testWorld) {
		w.do("advance 3s")
		f(w)
	})
}

// noted returns the values of an attribute on all entries, restores and nodes, as lines of "NODE VALUE".
func (w *testWorld) noted(key string) string {
	var lines []string
	for _, kind := range []*sm.Kind{catalog.Entry, catalog.Restore, catalog.Node} {
		for _, m := range w.Timeline().View().ByKind(kind) {
			if text := textAttr(m, key); text != "" {
				lines = append(lines, m.Node()+" "+text)
			}
		}
	}
	return strings.Join(lines, "\n")
}

func (w *testWorld) notes(key string, want ...string) {
	w.t.Helper()
	got := w.noted(key)
	if len(want) == 0 && got != "" {
		w.t.Errorf("%s is %q, want none", key, got)
	}
	for _, text := range want {
		if !strings.Contains(got, text) {
			w.t.Errorf("%s is %q, want %q in it", key, got, text)
		}
	}
}

func (w *testWorld) raisesNoAlarm() {
	w.t.Helper()
	w.notes(catalog.AttrBroken)
	w.notes(catalog.AttrDiffers)
	w.expect("violations 0", "states equal")
}

const someCommands = "client rate=500 calls=12 ; advance 500ms"

func TestCorrectAppsSurviveAllCommands(t *testing.T) {
	for _, c := range []struct{ app, options string }{
		{"memory", ""}, {"batching", ""}, {"store", ""}, {"bbolt", ""}, {"bbolt", "NoSnapshotRestoreOnStart=true"},
	} {
		t.Run(c.app+c.options, func(t *testing.T) {
			withApp(t, planted.Named(c.app), "TrailingLogs=2 "+c.options, func(w *testWorld) {
				const settles = "run until leader ; " + someCommands + " ; run until logs equal ; advance 1s"
				w.do(someCommands, "crash n2 ; restart n2", settles,
					"snapshot n2 wait", someCommands, "stop n2 ; restart n2", settles,
					"crash n3", someCommands, "snapshot n1 wait ; restart n3", settles, "crash n3 ; restart n3", settles,
					"restore from=n2 wait", settles, "truncate n1", settles,
					"stop n1 ; stop n2 ; stop n3 ; recover n1 n2 n3 ; start all", settles,
					"crash n1 ; crash n2 ; crash n3 ; forge n3 empty ; start all", settles)
				w.expect("count restore DONE >= 4", "count truncate DONE >= 1", "count exec DONE >= 120")
				w.raisesNoAlarm()
			})
		})
	}
}
