package engine

import (
	cryptorand "crypto/rand"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/source"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// What a user's program sets up before it gets to its app.
var (
	earlyLogger  = log.New(os.Stdout, "", 0)
	earlyReader  = cryptorand.Reader
	earlyChannel = make(chan int)
	earlyGroup   *sync.WaitGroup
	earlyWorker  = make(chan chan int, 1)
)

func init() {
	if name, _ := DebuggeeApp(); name == "" {
		return
	}
	fmt.Println("panic: only a line from init")
	earlyGroup = new(sync.WaitGroup)
	earlyGroup.Go(func() {
		<-earlyWorker <- 1 // at fault: worker
	})
}

// unruly is a state machine whose commands misbehave.
type unruly struct {
	mu   sync.Mutex
	node string
}

func (u *unruly) Apply(l *raft.Log) any {
	switch string(l.Data) {
	case "print":
		earlyLogger.Print(strings.Repeat("fatal error: only a line\n", 3000))
		fmt.Print("no end of line")
	case "random":
		return randomText()
	case "sleep":
		time.Sleep(time.Second) // at fault: sleep
	case "lock":
		u.mu.Lock()
		defer u.mu.Unlock()
		go func() {
			u.mu.Lock() // at fault: lock
			defer u.mu.Unlock()
		}()
		time.Sleep(time.Millisecond)
	case "relock":
		u.mu.Lock()
		u.mu.Lock() // at fault: relock
	case "order":
		var other sync.RWMutex
		u.mu.Lock()
		go func() {
			other.Lock()
			u.mu.Lock()
		}()
		time.Sleep(time.Millisecond)
		other.RLock() // at fault: order
	case "contend":
		order := contend(&u.mu)
		fmt.Println("order", order)
		return order
	case "loop":
		fmt.Printf("looping in %d.\n", os.Getpid())
		for i := uint(0); i%2 == 0; i += 2 { // at fault: loop
		}
	case "receive":
		<-make(chan int) // at fault: receive
	case "twin":
		if u.node != "n1" {
			<-make(chan int) // at fault: twin
		}
	case "channel":
		<-earlyChannel // at fault: channel
	case "group":
		earlyGroup.Add(1) // at fault: group
	case "worker":
		reply := make(chan int)
		earlyWorker <- reply
		<-reply
	case "exit":
		os.Exit(3) // at fault: exit
	case "exit0":
		os.Exit(0)
	case "fatal":
		log.Fatal("no way") // at fault: fatal
	case "goroutine":
		go func() { panic("boom") }() // at fault: goroutine
	case "panic":
		panic("boom") // at fault: panic
	}
	return nil
}

func randomText() string {
	large, order, early := map[int]bool{}, 0, make([]byte, 4)
	for i := range 100 {
		large[i] = true
	}
	for i := range large {
		order = 31*order + i
	}
	earlyReader.Read(early)
	return fmt.Sprintf("%x %x %s", order, early, cryptorand.Text()[:8])
}

func (*unruly) Snapshot() (raft.FSMSnapshot, error) { return new(raft.MockFSM).Snapshot() }
func (*unruly) Restore(io.ReadCloser) error         { return nil }

func newUnruly(node, _ string) (raft.FSM, error) {
	go func() {
		<-make(chan int) // at fault: idle
	}()
	return &struct{ *unruly }{&unruly{node: node}}, nil
}

var unrulyApp = app.App{New: newUnruly, Command: func(*rand.Rand) []byte { return []byte("nothing") }}

// withApp returns the line of a cluster whose process runs the calling test again, up to here.
func withApp(t *testing.T) string { return withOwnApp(t, unrulyApp) }

// withOwnApp is withApp for another app than the unruly one.
func withOwnApp(t *testing.T, a app.App) string {
	a.Name, _ = DebuggeeApp()
	name := app.Register(a, []string{"-test.run=^" + strings.ReplaceAll(t.Name(), "/", "$/^") + "$"})
	MaybeDebuggee()
	return "cluster nodes=1 app=" + name
}

func expectLine(t *testing.T, f source.Frame, end string) {
	t.Helper()
	if file, err := source.FileOf(f); err != nil || !strings.HasSuffix(file.Lines[f.Line-1].String(), end) {
		t.Errorf("got %v and %v, expected the line that ends with %q", f, err, end)
	}
}

func TestAppIsBlamed(t *testing.T) {
	tier.Slow(t)
	for command, want := range map[string]struct {
		cause source.Cause
		stuck bool
		says  string
	}{
		"lock":      {source.CauseLock, true, "waits for a lock, which stops virtual time"},
		"relock":    {source.CauseHang, false, "on the cluster's clock, and waits for a lock"},
		"order":     {source.CauseHang, false, "waits for raft or another lock"},
		"loop":      {source.CauseHang, true, "unruly.Apply is still running"},
		"receive":   {source.CauseHang, false, "has not returned after 10s"},
		"twin":      {source.CauseHang, false, "has not returned after 10s"},
		"channel":   {source.CauseOutside, true, "(chan receive)"},
		"group":     {source.CauseOutside, false, "WaitGroup.Add"},
		"worker":    {source.CauseOutside, false, "send on synctest channel"},
		"exit":      {source.CauseExit, false, "Its last output: no end of line"},
		"exit0":     {source.CauseExit, false, "exit status 0"},
		"fatal":     {source.CauseExit, false, "no way"},
		"goroutine": {source.CausePanic, false, "with panic: boom"},
	} {
		t.Run(command, func(t *testing.T) {
			if runtime.GOOS != "linux" && (command == "exit" || command == "fatal") {
				t.Skip("only Linux shows the stack of an exit")
			}
			if (command == "relock" || command == "order") && !runtimeseed.CanIdleMutexes() {
				t.Skip("here a mutex stops virtual time")
			}
			if command == "lock" {
				t.Setenv("RAFTSCOPE_UNSEEDED", "monitor") // as with a runtime that is not known
			} else {
				t.Parallel()
			}
			s := start(t, withApp(t), SessionOptions{})
			do(t, s, "run until leader", `write n1 apply "print" wait`, fmt.Sprintf("write n1 apply %q", command))
			if want.stuck {
				s.silenceLimits = silenceLimits{4 * lookEvery, 4 * lookEvery, 1 << 30}
				if runtime.GOOS != "linux" {
					s.opt.stuck = 3 * time.Second // only real time counts there
				}
			}
			err := fails(t, s, "advance 11s")
			blame, ok := errors.AsType[*source.Blame](err)
			if !ok || blame.Cause != want.cause || errors.Is(err, ErrStuck) != want.stuck || err.Error() != blame.Sentence {
				t.Fatalf("got %v, expected %+v\n%s", err, want, s.Death().Stacks)
			}
			dead(t, s, err, want.says)
			if command != "exit0" {
				expectLine(t, blame.At, "at fault: "+command)
				if first := strings.Split(s.Death().Stacks, "\n\n")[1]; !strings.Contains(first, blame.At.Position()) {
					t.Errorf("the stacks begin with %s", first)
				}
			}
		})
	}
}

func TestAppIsNotBlamedForOthers(t *testing.T) {
	s := start(t, withApp(t), SessionOptions{})
	do(t, s, "run until leader", `write n1 apply "print" wait`, `write n1 apply "sleep"`, "advance 30s")
	s.Kill()
	if err := fails(t, s, "advance 24h"); s.Death().Blame != nil || s.Death().Reason != s.exit.String() {
		t.Errorf("got %v, expected %v", err, s.exit)
	}
	if s.tempDir == "" || exists(s.tempDir) {
		t.Errorf("the test's temporary folder %q is left", s.tempDir)
	}
}

func TestWaitingForAProcessorIsNotStuck(t *testing.T) {
	var quiet silenceState
	for i := range time.Duration(100) {
		if limit := quiet.exceeds(silenceLimits{time.Second, time.Second, 1}, time.Second, threadActivity{used: time.Hour + i*time.Millisecond}); limit != 0 {
			t.Fatalf("stuck at look %d", i)
		}
	}
}

func TestLoopThatAllocatesIsStuckSooner(t *testing.T) {
	var quiet silenceState
	p := silenceLimits{time.Hour, time.Hour, 100}
	if quiet.exceeds(p, lookEvery, threadActivity{memory: 500}) != 0 || quiet.exceeds(p, lookEvery, threadActivity{memory: 600}) != 2*lookEvery {
		t.Errorf("got %+v, expected the second look to end it", quiet)
	}
}

func TestAppRepeats(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	line, opt := withApp(t), SessionOptions{Checkpoints: NewCheckpoints()}
	opt.Checkpoints.Every, opt.Checkpoints.Patience = time.Millisecond, tier.Patience()
	t.Cleanup(opt.Checkpoints.Close)
	if hashKeyErr() != nil {
		expectMapsAreBlamed(t, line)
		return
	}
	s := start(t, line, opt)
	do(t, s, "run until leader", "advance 20s", `write n1 apply "random" wait`)
	j, err := JournalOf(presentOf(s))
	if err != nil {
		t.Fatal(err)
	}
	const more = `write n1 apply "print" wait ; write n1 apply "random" wait`
	do(t, s, more)
	for _, opt := range []SessionOptions{{}, opt} {
		again, err := Resume(t.Context(), j, opt)
		if err != nil {
			t.Fatal(err)
		}
		defer again.Close()
		do(t, again, more)
		if copied := again.Skipped() > 0; again.Digest() != s.Digest() || copied != (CanCheckpoint && opt.Checkpoints != nil) {
			t.Errorf("got %v after skipping %d events, expected %v", again.Digest(), again.Skipped(), s.Digest())
		}
	}
}

// expectMapsAreBlamed needs a system on which each process has its own hash key.
func expectMapsAreBlamed(t *testing.T, cluster string) {
	s := start(t, cluster, SessionOptions{})
	do(t, s, "run until leader", `write n1 apply "random" wait`)
	s.Close()
	if _, err := s.Stored().Continue(t.Context(), s.Now(), s.opt); !errors.Is(err, ErrDiverged) || !strings.Contains(err.Error(), "The order of maps above 8 keys is not reproducible") {
		t.Errorf("got %v, expected an error that names maps", err)
	}
}

func TestAppPrintsOnTheWallClock(t *testing.T) {
	tier.FullOnly(t)
	file := filepath.Join(t.TempDir(), "output")
	t.Setenv(outputEnv, file)
	s := start(t, withApp(t)+" clock=wall HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=100ms", SessionOptions{})
	do(t, s, "run until leader", `write n1 apply "print" wait`)
	enginetest.Expect(t, s.Timeline(), "told exec@1 ok")
	s.Close()
	if text, err := os.ReadFile(file); !strings.Contains(string(text), "from init") || !strings.HasSuffix(string(text), "no end of line") {
		t.Errorf("got %.100q and %v", text, err)
	}
}

func TestMissingApp(t *testing.T) {
	s := start(t, withApp(t), SessionOptions{})
	first, run := s.Timeline().Event(0), replay.NewTimeline()
	first.Text = strings.Replace(first.Text, "app=", "app=other-", 1)
	if err := run.Append([]sm.Event{first}); err != nil {
		t.Fatal(err)
	}
	l := NewStackReader(SessionOptions{})
	defer l.Close()
	_, started := Start(grammar.Recorded(first.Text).(grammar.Cluster), SessionOptions{})
	_, resumed := JournalOf(run.View())
	_, looked := l.Node(t.Context(), run.View(), "n1")
	for _, err := range []error{started, resumed, looked} {
		if err == nil || !strings.Contains(err.Error(), `does not have the app "other-`) || strings.Contains(err.Error(), "\n") {
			t.Errorf("got %v", err)
		}
	}
	unreached := enginetest.Cluster(t, "cluster app="+app.Register(unrulyApp, []string{"-test.run=^$"}))
	if _, err := Start(unreached, SessionOptions{}); err == nil || !strings.Contains(err.Error(), "did not get to sim.Use or sim.Test") {
		t.Errorf("got %v", err)
	}
}

func TestFramesOfAnApp(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	s, l := start(t, withApp(t), SessionOptions{}), NewStackReader(SessionOptions{})
	defer l.Close()
	do(t, s, "run until leader", `write n1 apply "sleep"`, "advance 500ms")
	jobs := map[source.Job]source.Frame{}
	for _, g := range nodeAt(t, l, presentOf(s), "n1").Goroutines {
		if jobs[g.Job] = g.Stack[0]; g.Count != 1 {
			t.Errorf("got %+v, expected none of the twin's goroutines", g)
		}
	}
	expectLine(t, jobs[source.JobFSM], "at fault: sleep")
	expectLine(t, jobs[source.JobApp], "at fault: idle")

	do(t, s, "advance 10s", `write n1 apply "panic"`, "advance 1s")
	byEntry := map[bool]source.Frame{}
	for i := range s.Timeline().Events() {
		if stack, err := l.Stack(t.Context(), presentOf(s), i); err == nil && stack[0].InApp() {
			byEntry[stack[0].Entry] = stack[0]
		}
	}
	expectLine(t, byEntry[true], "Apply(l *raft.Log) any {")
	expectLine(t, byEntry[false], "at fault: panic")
}
