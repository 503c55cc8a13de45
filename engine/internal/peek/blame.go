package peek

import (
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/source"
)

// CallMax is how long a call of an app may take on the cluster's clock.
const CallMax = 10 * time.Second

// hung is the panic of DieIfHung.
const hung = "a call of the app is overdue"

// DieIfHung ends the process after CallMax, unless the app only waits for the simulation, as for a disk that is held.
func DieIfHung() {
	// Virtual time does not wait for goroutines outside the bubble. If the call needs one, Go itself says so once that runs.
	for range 4 {
		runtime.Gosched()
	}
	if _, found := hungCall(parseTraceback(traceback())); found {
		panic(hung)
	}
}

// CrashReport is what a process wrote before it ended.
type CrashReport struct {
	Reason   string // the first line of Go's report; empty if there is none
	Report   string // from that line on
	LastLine string // before the report
}

// reportStart matches the first line of a report. It can continue a line of the app's output. Indented ones are nested panics.
var reportStart = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?m)^(?:[^\t\n].*?)??((?:panic|fatal error|SIG[A-Z]+): .*|Exception 0x.*)`)
})

// labeledHeader matches the header of a goroutine up to its labels, which can have any words.
var labeledHeader = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^goroutine \d+ .*\] \{`) })

// ParseCrash finds Go's report at the end of an output in which an app may have written anything.
func ParseCrash(output string, exitStatus int) (c CrashReport) {
	const crashed = 2
	stacks := max(0, strings.LastIndex(output, "\n\ngoroutine "))
	inLabels := func(match []int) bool { return labeledHeader().MatchString(output[match[0]:match[2]]) }
	if all := slices.DeleteFunc(reportStart().FindAllStringSubmatchIndex(output[:stacks], -1), inLabels); len(all) > 0 && exitStatus == crashed {
		from, to := all[len(all)-1][2], all[len(all)-1][3]
		c.Reason, c.Report, output = output[from:to], output[from:], output[:from]
	}
	output = strings.TrimSpace(output)
	c.LastLine = output[strings.LastIndexByte(output, '\n')+1:]
	return c
}

// LastWords returns a sentence about the last line, to be appended to another one. It is empty without any output.
func (c CrashReport) LastWords() string {
	if c.LastLine == "" {
		return ""
	}
	return ". Its last output: " + human.Clean(human.Clip(c.LastLine, 200))
}

// Blame returns what the app has done to cause the crash, or nil if the stacks do not show that it is at fault. silent is how
// long the process was silent, if it was asked for its stacks.
func (c CrashReport) Blame(silent time.Duration) *source.Blame {
	report := c.Report
	if strings.HasPrefix(report, "Exception ") { // on Windows, the goroutine that has raised it has no header
		report = strings.Replace(report, "\n\n", "\n\ngoroutine 1 [running]:\n", 1)
	}
	all := slices.DeleteFunc(parseTraceback(report), func(g goroutine) bool { return g.id == 0 })
	switch {
	case len(all) == 0:
		return nil
	case strings.Contains(c.Reason, hung):
		g, _ := hungCall(all)
		if g.waitsForLock() {
			return g.blame(source.CauseHang, "has not returned after %s on the cluster's clock, and waits for a lock. %s", CallMax, findHolder)
		}
		return g.blame(source.CauseHang, "has not returned after %s on the cluster's clock (%s)", CallMax, g.state)
	case silent > 0, strings.Contains(c.Reason, "all goroutines are asleep"):
		return blameSilence(all, silent)
	case strings.HasPrefix(c.Reason, "SIGSYS") && all[0].frames.has("syscall.Exit"):
		return all[0].blame(source.CauseExit, "exits the process that all nodes share%s", c.LastWords())
	case strings.Contains(c.Reason, "synctest") && strings.Contains(c.Reason, "bubble"):
		return all[0].blame(source.CauseOutside, "crosses the border of virtual time (%s). %s", strings.TrimPrefix(c.Reason, "fatal error: "), makeInNew)
	}
	return all[0].blame(source.CausePanic, "ends the process with %s", human.Clip(c.Reason, 300))
}

const makeInNew = "Create goroutines, channels, contexts and WaitGroups in App.New"

// blameSilence finds the goroutine that keeps virtual time from passing.
func blameSilence(all []goroutine, silent time.Duration) *source.Blame {
	if g, found := first(all, func(g goroutine) bool { return g.state == "running" || g.state == "syscall" && g.inApp() }); found {
		return g.blameBusy(silent)
	}
	if g, found := first(all, func(g goroutine) bool { return g.bubbled && !g.durable && g.inApp() }); found {
		switch {
		case g.state == "runnable":
			return g.blameBusy(silent)
		case g.waitsForLock():
			return g.blame(source.CauseLock, "waits for a lock, which stops virtual time with this build. %s", useChannel)
		case g.state == "IO wait":
			return g.blame(source.CauseOutside, "waits for a real socket or pipe, which stops virtual time. Replace it in App.New")
		}
		return g.blame(source.CauseOutside, "waits for something outside the cluster (%s), which stops virtual time. %s", g.state, makeInNew)
	}
	g, _ := hungCall(all) // it may hold a lock of raftscope
	return g.blame(source.CauseHang, "does not return (%s), and the cluster waits for it", g.state)
}

func (g goroutine) blameBusy(silent time.Duration) *source.Blame {
	return g.blame(source.CauseHang, "is still running after %s, and virtual time cannot pass meanwhile. If it needs longer, set RAFTSCOPE_PATIENCE", silent)
}

// hungCall returns a goroutine on which raftscope has called the app, except for a handler. One that sleeps is the least likely to hang.
func hungCall(all []goroutine) (goroutine, bool) {
	called := func(g goroutine) bool {
		return g.inApp() && slices.ContainsFunc(g.frames, source.Frame.InRaftscope) && !g.handles() && !g.queuesBehindSimulation(all)
	}
	if g, found := first(all, func(g goroutine) bool { return called(g) && g.state != "sleep" }); found {
		return g, true
	}
	return first(all, called)
}

func first(all []goroutine, is func(goroutine) bool) (goroutine, bool) {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i], true
	}
	return goroutine{}, false
}

// culprit returns the app's line that a goroutine is at. There is none while the app calls raftscope.
func (g goroutine) culprit() (source.Frame, bool) {
	if i := slices.IndexFunc(g.frames, source.Frame.InRaftscope); i >= 0 {
		return source.Stack(g.frames[:i]).Culprit()
	}
	return source.Stack(append(slices.Clip(g.frames), g.creator)).Culprit()
}

func (g goroutine) inApp() bool {
	_, found := g.culprit()
	return found
}

// blame returns nil unless the goroutine is in the app. The sentence begins with its line.
func (g goroutine) blame(cause source.Cause, does string, args ...any) *source.Blame {
	at, found := g.culprit()
	if !found {
		return nil
	}
	return &source.Blame{Cause: cause, At: at, Serves: g.serves(), Sentence: human.Clean(at.Position() + ": " + at.Name() + " " + fmt.Sprintf(does, args...) + g.aftermath())}
}

// aftermath returns a sentence about the aborted snapshot whose effects the goroutine is testing, or "".
func (g goroutine) aftermath() string {
	switch {
	case g.frames.has("raftscope/engine/app.(*Spare).skipPersist"):
		return ". The last snapshot was released without a call of Persist, as raft may do. Clean up in Release"
	case g.frames.has("raftscope/engine/app.(*Spare).fillDisk"):
		return ". The sink of the last snapshot has failed, as on a full disk. Clean up in Release"
	}
	return ""
}

// Advice about a lock. A mutex does not record its owner, so no stack shows who holds it.
const (
	useChannel = "In the test, use a channel of capacity 1 as the lock"
	findHolder = "Look for code that does not unlock it, or that waits for raft or another lock while it holds it"
)

func (g goroutine) waitsForLock() bool { return strings.Contains(g.state, "Mutex") }

// queuesBehindSimulation reports whether g waits for a lock whose holder may only wait for the simulation, as Persist
// does for a disk that is held.
func (g goroutine) queuesBehindSimulation(all []goroutine) bool {
	return g.waitsForLock() && slices.ContainsFunc(all, func(other goroutine) bool {
		return other.owner == g.owner && other.waitsForSimulation()
	})
}

// waitsForSimulation reports whether the app has called raftscope, and is blocked there. The call that runs the bubble does not count.
func (g goroutine) waitsForSimulation() bool {
	return g.durable && g.state != "synctest.Run" && !g.inApp() && slices.ContainsFunc(g.frames, source.Frame.InApp)
}
