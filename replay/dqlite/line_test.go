package dqlite

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"
)

var noon = time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)

// tracerLine returns a line of thread 8. The first word of text is the function.
func tracerLine(at time.Duration, text string) string {
	function, message, _ := strings.Cut(text, " ")
	return fmt.Sprintf("LIBDQLITE[000007] %s 000008 DEBUG   %-20s src/raft/raft.c:1   %s\n", noon.Add(at).Format("2006-01-02T15:04:05.000000000"), function, message)
}

// dumpedLine is tracerLine for a crash trace.
func dumpedLine(at time.Duration, text string) string {
	function, message, _ := strings.Cut(text, " ")
	return fmt.Sprintf("\t %d 8 src/raft/raft.c:1 %s \t%s\n", noon.Add(at).UnixNano(), function, message)
}

// usableLines reads a trace that is shorter than lineMax.
func usableLines(t *testing.T, text string) (lines []traceLine, c Counts) {
	t.Helper()
	for in := newTrace(strings.NewReader(text)); ; in.line = (traceLine{}) {
		if err := in.advance(&c); err != nil {
			t.Fatal(err)
		}
		if in.ended {
			return lines, c
		}
		lines = append(lines, in.line)
	}
}

var steps = map[string]raftStep{
	"raft_start current_term:2 voted_for:3 start_index:4 n_entries:5":           {verb: starts, term: 2, peer: 3, index: 4, count: 5},
	"convertSetState old_state:1 new_state:2":                                   {verb: changesRole, from: follower, to: candidate},
	"convertSetState old_state: LEADER new_state: UNAVAILABLE":                  {verb: changesRole, from: leader, to: unavailable},
	"raft_apply 2 commands starting at 9":                                       {verb: proposes, count: 2, index: 9},
	"appendLeaderCb leader: written 2 entries starting at 9: status -5":         {verb: leaderWrote, count: 2, index: 9, status: -5},
	"recvAppendEntries local term is higher -> reject ":                         {verb: rejectsTerm},
	"sendAppendEntries send 2 entries starting at 8 to server 3 (last index 9)": {verb: sendsAppend, count: 2, index: 8, peer: 3, last: 9},
	"recvAppendEntries self:2 from:1@@1 leader_commit:3 n_entries:4 prev_log_index:5 prev_log_term:6, term:7": {
		verb: getsAppend, self: 2, peer: 1, commit: 3, count: 4, index: 5, logTerm: 6, term: 7},
	"recvAppendEntriesResult self:18446744073709551615 from:2@[::1]:9001 last_log_index:3 rejected:4 term:5": {
		verb: getsResult, self: 1<<64 - 1, peer: 2, last: 3, rejected: 4, term: 5},
	"recvRequestVoteResult self:1 from:2@b term:3 vote_granted:1 pre_vote:0 version:2": {verb: getsVote, self: 1, peer: 2, term: 3, granted: true},
}

func TestWordings(t *testing.T) {
	colon := regexp.MustCompile(`([a-z]:)(\d)`)
	for old, want := range steps {
		current := colon.ReplaceAllString(old, "$1 $2")
		for _, text := range []string{
			tracerLine(5, old), tracerLine(5, current), dumpedLine(5, current),
			"Nov 22 12:00:00 a lxd[7]: " + strings.ReplaceAll(dumpedLine(5, current), "\t", "#011"),
			strings.ReplaceAll(dumpedLine(5, current), "\t", "    "),
		} {
			got, _ := usableLines(t, text)
			if len(got) != 1 || got[0].step != want || got[0].at != noon.UnixNano()+5 || got[0].thread != 8 || !IsTrace([]byte(text)) {
				t.Errorf("%q: got %+v, want %+v", text, got, want)
			}
		}
	}
}

// A line that is cut off never gives a wrong number, and the line after a damaged one knows of it.
func TestCutLines(t *testing.T) {
	text := tracerLine(0, "replicationQuorum new commit index 123")
	for n := len(tracer); n < len(text); n++ {
		if got, c := usableLines(t, text[:n]); len(got) > 0 || c.BadLines != 1 {
			t.Errorf("%q: %+v, %+v", text[:n], got, c)
		}
		if got, _ := usableLines(t, text[:n]+text+"hello\n"+text+text); len(got) != 2 || !got[0].afterGap || got[1].afterGap {
			t.Errorf("%q: %+v", text[:n], got)
		}
	}
}

func TestCrashTrace(t *testing.T) {
	const first, second = "sm_obs append-follower pid: 7 sm_id: 1 START |", "sm_obs exec pid: 7 sm_id: 2 PREPARE_BARRIER |"
	dump := "Tentatively showing last 8192 crash trace records:\n" + dumpedLine(9, "recvBumpCurrentTerm remote term 12") +
		strings.NewReplacer("follower", "followe", "BARRIER", "BARRIE").Replace(dumpedLine(9, first)+dumpedLine(9, second))
	for name, c := range map[string]struct {
		text           string
		dumped, echoes int
	}{
		"alone":            {dump, 3, 0},
		"twice":            {dump + dump, 3, 3},
		"after the tracer": {tracerLine(1, first) + tracerLine(2, second) + dump, 0, 3},
	} {
		got, n := usableLines(t, c.text)
		if len(got) != 2 || string(got[0].name) != "append-follower" || string(got[1].word) != "PREPARE_BARRIER" ||
			got[0].afterGap != (c.dumped > 0) || n.CrashLines != c.dumped || n.RepeatedLines != c.echoes || n.BadLines > 0 {
			t.Errorf("%s: %+v, %+v", name, got, n)
		}
	}
}

// FuzzLine checks that a message says the same in both formats.
func FuzzLine(f *testing.F) {
	for text := range steps {
		f.Add(text)
	}
	f.Add(dumpedLine(0, "sm_obs exec pid: 7 sm_id: 2 DONE |"))
	plain := regexp.MustCompile(`^\w+ \w[ -~]*$`)
	f.Fuzz(func(t *testing.T, text string) {
		usableLines(t, crashHeader+"1\n"+text)
		want, _ := usableLines(t, tracerLine(0, text))
		got, _ := usableLines(t, dumpedLine(0, text))
		if plain.MatchString(text) && len(want) == 1 && len(got) == 1 && got[0].step != want[0].step {
			t.Errorf("got %+v, want %+v", got, want)
		}
	})
}
