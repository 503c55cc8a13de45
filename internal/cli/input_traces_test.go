package cli

import (
	"os"
	"strings"
	"testing"
)

// A leader's trace, and the crash trace of its follower, whose clock is an hour behind.
const (
	leaderTrace = `LIBDQLITE[000007] 2026-01-01T01:00:00.000000000 000008 DEBUG convertToLeader c.c:1 become leader for term 2
LIBDQLITE[000007] 2026-01-01T01:00:00.000000000 000008 DEBUG convertSetState c.c:1 old_state:2 new_state:3
LIBDQLITE[000007] 2026-01-01T01:00:00.000000000 000008 DEBUG sm_obs sm.c:1 entry pid: 7 sm_id: 1 CREATED |
LIBDQLITE[000007] 2026-01-01T01:00:00.001000000 000008 DEBUG sendAppendEntries r.c:1 send 1 entries starting at 0 to server 2 (last index 1)
LIBDQLITE[000007] 2026-01-01T01:00:00.003000000 000008 DEBUG recvAppendEntriesResult r.c:1 self:1 from:2@b last_log_index:1 rejected:0 term:2
`
	followerCrash = `Tentatively showing last 2 crash trace records:
	 1767225600002000000 8 r.c:1 recvAppendEntries 	self: 2 from: 1@a leader_commit: 0 n_entries: 1 prev_log_index: 0 prev_log_term: 0, term: 2
	 1767225600002000000 8 sm.c:1 sm_obs 	append-followe pid: 7 sm_id: 1 START |
`
)

func TestTracesJoin(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{"a": leaderTrace, "b": followerCrash, "notes": "hello\n"} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const warning = "behind that of a. Its times were corrected"
	if _, out, errs := command(t, "import", "--json", "dqlite", "a", "b", "./a", "-o", "x.rsc"); !strings.Contains(out, warning) || !strings.Contains(out, `"linked": 1,`) {
		t.Fatalf("output %q, errors %q", out, errs)
	}
	if _, out, _ := command(t, "import", "dqlite", "b", "-o", "b.rsc"); !strings.Contains(out, "Linked 0 of 1 received AppendEntries to their send. 1 has no send") {
		t.Errorf("without the leader: %q", out)
	}
	_, want, _ := command(t, "events", "x.rsc")
	if _, got, _ := command(t, "events", "a", "b"); got != want || !strings.Contains(got, "0.002000s") || !strings.Contains(got, "append-follower#") {
		t.Errorf("got\n%s\nof the imported traces:\n%s", got, want)
	}
	for _, line := range []string{"events a b", "info a b", "export --to ndjson -o - a b"} {
		if status, out, errs := command(t, strings.Fields(line)...); status != statusOK || out == "" || strings.Count(errs, warning) != 1 {
			t.Errorf("%s: status %d, errors %q", line, status, errs)
		}
	}
	for line, want := range map[string]string{
		"events a notes": "a is a trace of dqlite, but notes is not", "events x.rsc b": "but x.rsc is not", "events a gone": "gone: ",
		"merge a b -o y.rsc": "raftscope import dqlite a b -o y.rsc", "events --from 1s a b": "cannot be cut", "open --text a b": "raftscope events a b",
	} {
		if status, _, errs := command(t, strings.Fields(line)...); status != statusInput || !strings.Contains(errs, want) {
			t.Errorf("%s: status %d, errors %q", line, status, errs)
		}
	}
}
