package peek

import (
	"reflect"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/source"
)

// Each release of Go has its own way to print labels.
func TestTracebackOfThisRelease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		labels, parked := NewLabels(`zürich-1 "}`, 2), make(chan int)
		go func() {
			labels.Set("n2")
			parked <- 1
		}()
		synctest.Wait()
		defer func() { <-parked }()
		all, waits := parseTraceback(traceback()), parkedSelects{}
		i := slices.IndexFunc(all, func(g goroutine) bool { return g.owner == labels.goroutineOwner })
		if i < 0 {
			t.Fatalf("no goroutine has the labels:\n%s", traceback())
		}
		waits.addChannels(reflect.ValueOf(struct{ applyCh chan int }{parked}))
		if g := all[i]; g.peer != "n2" || g.state != "chan send" || g.parent != all[0].id || !slices.Equal(waits[g.id].sends, []string{"applyCh"}) {
			t.Errorf("got %+v, which waits for %+v", g, waits[g.id])
		}
	})
}

const windowsTraceback = "goroutine 7 [select] {node: n1, \"other-node\": n2, z: \"}], node: n3\"}:\np.(*T).f(...)\n\tC:/My Code/t.go:12 +0x1d\n"

func TestTracebackWithWindowsPaths(t *testing.T) {
	want := []goroutine{{id: 7, state: "select", owner: goroutineOwner{node: "n1"}, frames: []source.Frame{{Function: "p.(*T).f", File: "C:/My Code/t.go", Line: 12}}}}
	if got := parseTraceback(windowsTraceback); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v", got)
	}
}

func FuzzTraceback(f *testing.F) {
	f.Add(windowsTraceback)
	f.Fuzz(func(t *testing.T, text string) {
		if all := parseTraceback(text + "\n\n" + windowsTraceback); all[len(all)-1].frames[0].Line != 12 {
			t.Error("garbage has damaged the next goroutine")
		}
	})
}

func TestMissingFieldsAreLeftOut(t *testing.T) {
	type otherRelease struct {
		currentTerm uint64
		leaderState *struct{}
	}
	got := variables(reflect.ValueOf(&otherRelease{currentTerm: 3, leaderState: nil}).Elem(), time.Time{})
	if want := []source.Variable{{Name: "currentTerm", Value: "3"}}; !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}
