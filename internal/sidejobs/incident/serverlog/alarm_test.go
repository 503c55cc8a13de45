package serverlog

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

// leads is the log of a healthy leader without peers.
const leads = `2025-03-09T10:00:01.100Z [INFO]  raft: entering candidate state: node="Node at 192.0.2.1:7 [Candidate]" term=4
2025-03-09T10:00:01.120Z [INFO]  raft: election won: term=4 tally=1
2025-03-09T10:00:01.121Z [INFO]  raft: entering leader state: leader="Node at 192.0.2.1:7 [Leader]"
`

func storyIn(t *testing.T, log string) *Story {
	t.Helper()
	return readWithin(t, 1<<24, strings.NewReader(log))
}

const (
	at5     = "2025-03-09T10:00:05.000Z "
	systemd = "Mar 09 10:00:05 box systemd[1]: "
	kernel  = "Mar 09 10:00:05 box kernel: [81.25] "
	stack   = "\n\ngoroutine 7 [running]:\npanic({0x1, 0x2})\n\t/go/src/runtime/panic.go:7 +0x1\nruntime.gopanic(0x1)\n" +
		"example.com/db/store.(*fsm).Apply(0xc0, {0x1, 0x2})\n\t/src/fsm.go:12 +0x2f\ngithub.com/hashicorp/raft.(*Raft).runFSM.func1(0xc0)\n\t/raft/fsm.go:9"
)

// TestAlarms reads each line after a healthy log, and on its own.
func TestAlarms(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ line, headline, detail string }{
		{"panic: log not found\n\ngoroutine 1 [running]:\ngithub.com/hashicorp/raft.NewRaft(...)\nmain.main()", "a panicked in NewRaft: log not found.", "data directory"},
		{"panic: nil map [recovered]\n\tpanic: nil map\n[signal SIGSEGV: code=0x1]" + stack, "a panicked in store.(*fsm).Apply: nil map.", "Raft's runFSM had called"},
		{"panic: failed to restore snapshot: bad magic", "a panicked: bad magic.", ""},
		{"panic: x\n\ngoroutine 1 [running]:\nruntime.main()\n\ngoroutine 2 [select]:\ngithub.com/hashicorp/raft.(*Raft).run(0x1)", "a panicked: x.", ""},
		{"panic: full\npanic: full\npanic: full", "a panicked 3 times: full.", ""},
		{"fatal error: runtime: out of memory", "a died: out of memory.", "Its log does not show that raft runs again."},
		{"runtime: out of memory: cannot allocate 8-byte block\nfatal error: out of memory", "a died: out of memory.", ""},
		{"fatal error: concurrent map writes" + stack, "a died: concurrent map writes.", "It was in store.(*fsm).Apply."},
		{"SIGBUS: bus error", "a died: SIGBUS: bus error.", ""},
		{at5 + "[FATAL] main: the license has expired", "a died: the license has expired.", ""},
		{`{"level":"fatal","msg":"Bad state","error":"no schema","time":"2025-03-09T10:00:05Z"}`, "a died: Bad state: no schema.", ""},
		{at5 + "\tFATAL\tmain.go:7\tgiving up\t{\"error\": \"disk gone\"}", "a died: giving up: disk gone.", ""},
		{"F0309 10:00:05.000000    7 master.go:12] raft is broken", "a died: raft is broken.", ""},

		{kernel + "Out of memory: Killed process 81 (db) total-vm:9kB", "died: out of memory.", "The line is about db"},
		{"[81.25] oom-kill:constraint=CONSTRAINT_MEMCG,task=vault,pid=81", "a died: out of memory.", ""},
		{systemd + "db.service: Main process exited, code=killed, status=9/KILL\n" + systemd + "db.service: Failed with result 'signal'.",
			"died: Main process exited, code=killed, status=9/KILL.", "SIGKILL"},
		{systemd + "db.service: Failed with result 'oom-kill'.", "died: out of memory.", ""},
		{systemd + "db.service: A process of this unit has been killed by the OOM killer.", "died: out of memory.", ""},
		{systemd + "db.service: Start request repeated too quickly.", "failed to start: Start request repeated too quickly.", ""},
		{systemd + "Failed to start Key-value store.", "failed to start.", ""},
		{"    Last State:  Terminated\n      Reason:    OOMKilled\n      Exit Code: 137", "a died: out of memory.", ""},
		{`{"lastState":{"terminated":{"exitCode":137,"reason":"OOMKilled"}}}`, "a died: out of memory.", ""},
		{`"OOMKilled": true,`, "a died: out of memory.", ""},
		{"a   0/1   CrashLoopBackOff   5   3m", "a died: CrashLoopBackOff.", ""},
		{"  Warning  BackOff  2m (x9 over 5m)  kubelet  Back-off restarting failed container", "a died: Back-off restarting failed container.", ""},
		{`E0309 10:00:05.000000 1 pod.go:19] "Error syncing pod" err="failed with CrashLoopBackOff: 5m"`, "a died: CrashLoopBackOff.", ""},
		{"Container db was OOMKilled", "a died: out of memory.", ""},
		{"command terminated with exit code 137", "a died: terminated with exit code 137.", ""},
		{systemd + "db.service: Watchdog timeout (limit 30s)!", "died: Watchdog timeout.", ""},
		{"[81.25] db invoked oom-killer: order=0", "The host of a logged an error once: db invoked oom-killer: order=0.", ""},
		{"2025/03/09 10:00:05 http: panic serving 192.0.2.9: nil map", "logged an error once: http: panic serving 192.0.2.9: nil map.", ""},
		{"a exited with code 137", "a died: exited with code 137.", "SIGKILL"},
		{"sh: line 5:    81 Killed    db serve", "a died: Killed.", ""},

		{at5 + `[ERROR] agent: cannot start: error="Failed to start Raft: invalid database"`, "a failed to start raft: invalid database.", "raft.db"},
		{"==> Error starting agent: bind: address already in use", "a failed to start: bind: address already in use.", ""},
		{"Error initializing storage of type raft: failed to open bolt file: timeout", "a failed to start raft: timeout.", ""},
		{"[db] 2025/03/09 10:00:05 failed to open store: new raft: no term", "a failed to start raft: no term.", ""},

		{at5 + `[ERROR] agent: sync failed: error="No cluster leader"`, "The application on a logged an error once: sync failed: No cluster leader.", "knew no leader"},
		{`time=2025-03-09T10:00:05Z level=error msg="Raft apply failed" err="timed out enqueuing operation"`,
			"The application on a logged an error once: Raft apply failed: timed out enqueuing operation.", "in time"},
		{at5 + "[ERROR] main: metrics failed to start: port in use", "The application on a logged an error once: metrics failed to start: port in use.", ""},
		{at5 + "[ERROR] dns: cannot start: port in use", "The application on a logged an error once: cannot start: port in use.", ""},
		{at5 + "[ERROR] rpc: panic: nil map", "The application on a logged an error once: panic: nil map.", ""},
	} {
		for _, log := range []string{leads + c.line + "\n", c.line} {
			s := storyIn(t, log)
			if f := s.Findings[0]; !strings.HasSuffix(f.Headline, c.headline) || !strings.Contains(f.Detail, c.detail) || f.Severity != Problem || len(s.Servers) != 1 {
				t.Errorf("%s\nexpected %s | %s, got\n%s", log, c.headline, c.detail, textOf(t, s))
			}
			checkStory(t, s)
		}
	}
}

func TestNoAlarms(t *testing.T) {
	for _, line := range []string{
		"Panic after the upgrade", "Fatal errors are rare", "We saw that the pod was OOMKilled", "# panic: log not found", "There was no panic: all is well",
		"Failed to start raft after the upgrade, any ideas?", "I think the raft setup failed: why?", `"OOMKilled": false,`, `panic("raft")`,
		"a exited with code 0", systemd + "db.service: Main process exited, code=killed, status=15/TERM",
		at5 + "[INFO]  http: GET /v1/operator/raft failed=0", at5 + "[WARN]  mail: failed to save the draft", at5 + "[INFO]  agent: new leader elected",
	} {
		if s := storyIn(t, leads+line+"\n"); s.Findings[0].Topic != TopicHealthy {
			t.Errorf("%s:\n%s", line, textOf(t, s))
		}
	}
}

// TestDeathsInEveryForm wraps a panic with its stack, and a kill, in each form that has whole lines.
func TestDeathsInEveryForm(t *testing.T) {
	tier.Slow(t)
	for _, f := range forms(t) {
		if !strings.Contains(f.Tree.Root.String(), ".Line") {
			continue
		}
		log := incident([3]string{"s1", "s2", "s3"})
		for host, text := range map[string]string{"s2": "panic: nil map" + stack, "s3": "fatal error: runtime: out of memory"} {
			for line := range strings.Lines(text) {
				log = append(log, logged{N: len(log) + 1, At: log[len(log)-1].At.Add(time.Millisecond), Host: host, Level: "INFO", bare: strings.TrimSuffix(line, "\n") + " "})
			}
		}
		s := storyIn(t, f.write(t, log))
		if got := s.Findings[0].Headline + " " + s.Findings[1].Headline; !strings.HasPrefix(got, "s2 panicked") || !strings.Contains(got, "s3 died: out of memory.") || len(s.Servers) != 3 {
			t.Errorf("%s: got %s and %d servers", f.Name(), got, len(s.Servers))
		}
	}
}

// The journal has local times in whole seconds, and the lines of other programs.
func TestDeathInSyslog(t *testing.T) {
	log := ""
	for line := range strings.Lines(leads) {
		log += "Mar 09 12:00:01 box consul[81]: " + line
	}
	s := storyIn(t, log+"Mar 09 12:00:01 box systemd[1]: backup.service: Failed with result 'exit-code'.\n")
	checkFirst(t, s, "Another program failed on the host of box: backup.", "may be unrelated")
	s = storyIn(t, log+"Mar 09 12:00:07 box kernel: Out of memory: Killed process 81 (consul)\n"+"Mar 09 12:00:09 box consul[82]: "+strings.NewReplacer("00:00.", "00:09.", "10.1.0.1", "192.0.2.1").Replace(follows))
	checkFirst(t, s, "box died: out of memory.", "Its last known role is leader. It logs again at 10:00:09.000.")
	if e := s.Findings[0].Events[0]; s.timeText(e.At) != "10:00:07.000" || e.Role != Stopped {
		t.Errorf("got %+v", e)
	}
}

func TestAlarmsThatProveALog(t *testing.T) {
	for text, want := range map[string]bool{
		"starting\npanic: nil map" + stack:                          true,
		at5 + "[ERROR] agent: failed to start raft: locked":         true,
		kernel + "Out of memory: Killed process 81 (db)":            true,
		"crash n1\n# panic: log not found\nrestrat n1\n":            false,
		"Notes\n\npanic: log not found\n\nThen it was OOMKilled.\n": false,
		"On 2025-03-09 10:00:05 raft failed to elect a leader.\n":   false,
		at5 + "[ERROR] nginx: upstream timed out\n":                 false,
		"func f() {\n\tpanic(\"fatal error: raft failed: x\")\n}\n": false,
	} {
		if Recognize([]byte(text)) != want {
			t.Errorf("%q: expected %v", text, want)
		}
	}
}

func TestDeathInAFileOfItsOwn(t *testing.T) {
	s, err := readFiles(t, Options{}, "s1.log", leads+at5+"[INFO]  raft: added peer, starting replication: peer=s2\n", "dmesg.txt", "[8.1] Killed process 81 (db)\n")
	if err != nil {
		t.Fatal(err)
	}
	if slices.ContainsFunc(s.Servers, func(v Server) bool { return v.ID == "s2" && v.HasLog() }) || s.Findings[0].Topic != TopicDeath {
		t.Errorf("got\n%s", textOf(t, s))
	}
}

// Nothing says which of the pods could not start. It is still a finding.
func TestAlarmWithoutAServer(t *testing.T) {
	s := storyIn(t, "==> Error starting agent: Failed to start Raft: locked\ndb-0  0/1  CrashLoopBackOff  3  1m\ndb-1  0/1  CrashLoopBackOff  3  1m\n")
	checkFirst(t, s, "db-0 died: CrashLoopBackOff.", "again and again")
	if got := s.Findings[2].Headline; got != "server failed to start raft: locked." {
		t.Errorf("got %q", got)
	}
}

// The application writes local times without a zone, and raft writes its zone.
func TestTwoFormsOfTime(t *testing.T) {
	s := storyIn(t, "[store] 2025/03/09 10:00:00 node recovered successfully using peers.json\n"+strings.ReplaceAll(leads, "Z", "-0500")+
		"[db] 2025/03/09 10:00:09 failed to open store: locked\n")
	if first, last := s.timeText(s.Servers[0].First), s.timeText(s.Servers[0].Last); first != "10:00:00.000" || last != "10:00:09.000" {
		t.Errorf("the lines last from %s to %s", first, last)
	}
}

// Each start begins its own restore.
func TestCrashLoopInARestore(t *testing.T) {
	s := storyIn(t, string(logOf(60, func(int) string {
		return "[INFO]  raft: snapshot restore progress: percent-complete=\"40.00%\"\nfatal error: out of memory"
	})))
	checkFirst(t, s, "a died 60 times: out of memory.", "")
	if got := s.Findings[1].Headline; got != "a began to restore a snapshot, and reached 40 %." {
		t.Errorf("got %q", got)
	}
}

// A paste from a web page must not turn a death into an all-clear.
func TestDeathWithOddSpaces(t *testing.T) {
	for _, space := range []string{"\u00a0", "\u2009", "\u3000", " \u200b"} {
		for _, line := range []string{"fatal error: runtime: out of memory", kernel + "Out of memory: Killed process 812 (consul)"} {
			s := storyIn(t, leads+strings.ReplaceAll(line, " ", space)+"\n")
			if got := s.Findings[0].Headline; !strings.HasSuffix(got, "died: out of memory.") {
				t.Errorf("%q with %q: got %s", line, space, got)
			}
		}
	}
}

// systemd says "killed" for every signal, and Kubernetes says many times that it waits after one death.
func TestDeathsClaimNoMore(t *testing.T) {
	for log, never := range map[string]string{
		systemd + "db.service: Main process exited, code=killed, status=11/SEGV\n": "SIGKILL",
		strings.Repeat(at5+"Back-off restarting failed container\n", 3):            "died 3 times",
	} {
		if text := textOf(t, storyIn(t, leads+log)); !strings.Contains(text, " died") || strings.Contains(text, never) {
			t.Errorf("expected a death without %q, got\n%s", never, text)
		}
	}
}

// Every election leaves an application without a leader for a moment.
func TestBriefLackOfALeader(t *testing.T) {
	s := storyIn(t, "2025-03-09T10:00:00.000Z [ERROR] db: failed to sync: error=\"No cluster leader\"\n"+leads)
	if f := s.Findings[0]; f.Topic != TopicAppErrors || f.Severity != Notice {
		t.Errorf("got\n%s", textOf(t, s))
	}
}
