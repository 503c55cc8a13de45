package engine

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/tier"
)

// The test runs itself again, as the parent of an app that never returns.
func TestLoopingAppEndsWithItsParent(t *testing.T) {
	const inner = "RAFTSCOPE_TEST_LOOP"
	for _, process := range []string{"original", "copy"} {
		t.Run(process, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if process == "copy" && !CanCheckpoint {
				t.Skip("this system has no checkpoints")
			}
			if os.Getenv(inner) != "" {
				loopForever(t, process == "copy")
				return
			}
			temp := t.TempDir()
			output := filepath.Join(temp, "output")
			parent := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
			parent.Env = append(os.Environ(), inner+"=1", patienceEnv+"=1m", outputEnv+"="+output, datadir.Env+"="+temp, "TMPDIR="+temp)
			if err := parent.Start(); err != nil {
				t.Fatal(err)
			}
			var pid int
			eventually(t, "the app loops", func() bool {
				text, _ := os.ReadFile(output)
				_, last, _ := strings.Cut(string(text), "looping in ")
				_, err := fmt.Sscanf(last, "%d.", &pid)
				return err == nil
			})
			parent.Process.Kill()
			parent.Wait()
			if pid != 0 {
				eventually(t, "the debuggee ends", func() bool { return !alive(pid) })
			}
		})
	}
}

func loopForever(t *testing.T, inCopy bool) {
	line, opt := withApp(t), SessionOptions{Checkpoints: NewCheckpoints()}
	opt.Checkpoints.Every, opt.Checkpoints.Patience = time.Millisecond, tier.Patience()
	s := start(t, line, opt)
	do(t, s, "run until leader", "advance 20s", "advance 20s")
	if inCopy {
		s.Close()
		var err error
		if s, err = s.Stored().Continue(t.Context(), s.Now(), s.opt); err != nil || s.Skipped() == 0 {
			t.Fatal("no copy:", err)
		}
	}
	do(t, s, `write n1 apply "loop" wait`)
}
