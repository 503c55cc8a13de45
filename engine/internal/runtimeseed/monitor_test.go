//go:build !go1.28 && (amd64 || arm64) && !goexperiment.staticlockranking

package runtimeseed

import (
	"go/types"
	"os"
	"os/exec"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/tools/go/packages"

	"raftscope/engine/internal/rawio"
	"raftscope/internal/testing/tier"
)

// TestRuntimeLayout compares our offsets with those that the compiler gives this release's runtime on each system.
func TestRuntimeLayout(t *testing.T) {
	tier.Slow(t)
	systems := []string{runtime.GOOS + "/" + runtime.GOARCH}
	if tier.Full() {
		systems = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64", "windows/arm64"}
	}
	for _, system := range systems {
		t.Run(system, func(t *testing.T) {
			scope, sizes := loadRuntime(t, system)
			fields := slices.Collect(scope.Lookup("sched").Type().Underlying().(*types.Struct).Fields())
			offsets := sizes.Offsetsof(fields)
			for ours := range reflect.TypeFor[scheduler]().Fields() {
				i := slices.IndexFunc(fields, func(f *types.Var) bool { return f.Name() == ours.Name })
				switch {
				case ours.Name == "_":
				case i < 0:
					t.Errorf("sched has no %s", ours.Name)
				case offsets[i] != int64(ours.Offset) || sizes.Sizeof(fields[i].Type()) != int64(ours.Type.Size()):
					t.Errorf("%v is at %d, want %d bytes at %d", fields[i], offsets[i], ours.Type.Size(), ours.Offset)
				}
			}
			if locked := scope.Lookup("mutexLocked").(*types.Const).Val().String(); locked != "1" {
				t.Errorf("mutexLocked is %s, want %d", locked, mutexLocked)
			}
		})
	}
}

func loadRuntime(t *testing.T, system string) (*types.Scope, types.Sizes) {
	goos, goarch, _ := strings.Cut(system, "/")
	env := append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0")
	all, err := packages.Load(&packages.Config{Mode: packages.LoadAllSyntax, Env: env}, "runtime")
	if err != nil || packages.PrintErrors(all) > 0 {
		t.Fatal("the runtime does not load:", err)
	}
	return all[0].Types.Scope(), all[0].TypesSizes
}

func TestShiftedSchedulerIsLeftAlone(t *testing.T) {
	const now = 2e9
	for shift := -3; shift <= 3; shift++ {
		var words [64]int64
		copy(words[int(unsafe.Offsetof(sched.procresizetime))/8+shift:], []int64{1e9, 0, 0, 0})
		if got := (*scheduler)(unsafe.Pointer(&words)).isPlausible(now); got != (shift == 0) {
			t.Errorf("shifted by %d words: plausible is %v", shift, got)
		}
	}
}

// The test runs itself again, because the monitor stays held.
func TestHeldMonitorPreemptsNobody(t *testing.T) {
	const inner = "RAFTSCOPE_TEST_HOLD"
	if os.Getenv(inner) == "" {
		cmd := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), inner+"=1", "GOMAXPROCS=1", "GOGC=off")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
		return
	}
	HoldMonitor()
	runtime.Gosched() // the monitor's last round may have asked for that
	var ran atomic.Bool
	go ran.Store(true)
	const fiveSlices = 50 * time.Millisecond
	rawio.Sleep(fiveSlices)
	for began := time.Now(); time.Since(began) < fiveSlices; {
		continue
	}
	if ran.Load() {
		t.Error("another goroutine ran during a system call or a long loop")
	}
}
