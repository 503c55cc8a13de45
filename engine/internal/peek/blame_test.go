package peek

import (
	"fmt"
	"reflect"
	"runtime"
	"strings"
	"testing"
)

const panicOfApp = "panic: boom\n\tpanic: again\n\ngoroutine 7 [running]:\nexample.com/db.Put()\n\t/mod/example.com/db@v1.0.0/db.go:3 +0x1d\n" +
	"shop.(*cart).Apply(...)\n\t/src/shop/cart.go:12 +0x1d\n"

func FuzzCrash(f *testing.F) {
	f.Add("fatal error: from a logger\n\ngoroutine 1 [running]:\n")
	f.Fuzz(func(t *testing.T, output string) {
		ParseCrash(output, 2).Blame(1)
		const want = "cart.go:12: cart.Apply ends the process with panic: boom"
		if got := ParseCrash(output+"\n"+panicOfApp, 2).Blame(0); got == nil || got.Sentence != want {
			t.Errorf("got %v, expected %s", got, want)
		}
	})
}

func TestPanicOfRaftIsNotBlamedOnTheApp(t *testing.T) {
	_, others, _ := strings.Cut(panicOfApp, "\n\n")
	report := "panic: log not found\n\ngoroutine 5 [running]:\ngithub.com/hashicorp/raft.(*Raft).run()\n\t/src/raft/raft.go:1\n\n" + others
	if got := ParseCrash(report, 2).Blame(0); got != nil {
		t.Errorf("got %v", got)
	}
}

func TestLabelIsNoReason(t *testing.T) {
	report := strings.Replace(panicOfApp, "[running]:", `[running] {last: "panic: old"}:`, 1) + "\ngoroutine 8 [select]:\n"
	if got := ParseCrash(report, 2).Blame(0); got == nil || got.Sentence != "cart.go:12: cart.Apply ends the process with panic: boom" {
		t.Errorf("got %v", got)
	}
}

func TestLoopOnWindowsIsBlamed(t *testing.T) {
	const report = "Exception 0x80000003 0x0 0x0 0x1400\nPC=0x1400\n\nshop.(*cart).Apply(...)\n\tC:/shop/cart.go:12 +0x1d\n\n" +
		"goroutine 2 [sleep]:\nshop.tick()\n\tC:/shop/tick.go:3 +0x1d\n"
	if got := ParseCrash(report, 2).Blame(1); got == nil || !strings.HasPrefix(got.Sentence, "cart.go:12: cart.Apply is still running") {
		t.Errorf("got %v", got)
	}
}

func spin() {
	//lint:ignore SA5002 it is never called
	for {
	}
}

func TestEmptyLoopHasItsLine(t *testing.T) {
	f := runtime.FuncForPC(reflect.ValueOf(spin).Pointer())
	from, to := CodeOf(f.Name())
	for pc := from; pc < to; pc++ {
		if _, line := f.FileLine(pc); line == bogusLine {
			_, want := f.FileLine(pc - 1)
			all := parseTraceback(fmt.Sprintf("goroutine 1 [running]:\n%s()\n\t/src/spin.go:1 +%#x fp=0x1", f.Name(), pc-from))
			if got := all[0].frames[0].Line; got != want {
				t.Errorf("got line %d, want %d", got, want)
			}
			return
		}
	}
	t.Error("no instruction of the loop has the bogus line")
}

// ownFile returns the path of a file of raftscope.
func ownFile() string {
	f := runtime.FuncForPC(reflect.ValueOf(DieIfHung).Pointer())
	file, _ := f.FileLine(f.Entry())
	return file
}

// waitsForMutex is a call of the app that waits for a mutex, and a goroutine that runs the bubble.
func waitsForMutex(state string) string {
	return strings.ReplaceAll("goroutine 1 [synctest.Run (durable), synctest bubble 1]:\nraftscope/engine.run()\n\tOWN:1\nshop.Test()\n\texample.com/shop/test.go:1\n\n"+
		"goroutine 2 ["+state+", synctest bubble 1]:\nshop.Apply()\n\texample.com/shop/cart.go:12\nraftscope/engine.call()\n\tOWN:1\n\n", "OWN", ownFile())
}

func TestLockBehindTheSimulationIsNoHang(t *testing.T) {
	waiter := waitsForMutex("sync.Mutex.Lock (durable)")
	persist := "goroutine 3 [sleep (durable), synctest bubble 1]:\nraftscope/engine.write()\n\t" + ownFile() + ":1\nshop.Persist()\n\texample.com/shop/cart.go:30\n"
	if _, hangs := hungCall(parseTraceback(waiter)); !hangs {
		t.Error("a lock that nobody unlocks is no hang")
	}
	if g, hangs := hungCall(parseTraceback(waiter + persist)); hangs {
		t.Errorf("goroutine %d hangs, although Persist waits for the disk", g.id)
	}
}

func TestNoHolderIsGuessed(t *testing.T) {
	const others = "goroutine 3 [sleep (durable), synctest bubble 1]:\nshop.tick()\n\texample.com/shop/tick.go:3\n\n" +
		"goroutine 4 [chan receive (durable), synctest bubble 1]:\ngithub.com/hashicorp/raft.(*deferError).Error()\n\tgithub.com/hashicorp/raft@v1.7.3/future.go:1\n" +
		"shop.buy()\n\texample.com/shop/buy.go:7\n"
	got := ParseCrash("SIGQUIT: quit\n\n"+waitsForMutex("sync.RWMutex.RLock")+others, 2).Blame(1)
	if got == nil || !strings.HasPrefix(got.Sentence, "cart.go:12: ") || strings.Count(got.Sentence, ".go:") != 1 {
		t.Errorf("got %v", got)
	}
}
