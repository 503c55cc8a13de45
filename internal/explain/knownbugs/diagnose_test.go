package knownbugs_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// oldLeader leaves n3 with entries 4 to 6, which the others have replaced.
const oldLeader = `
run until leader n3
write n3 set x 0 wait
run until idle
cut n3 | n1 n2
write n3 set x lost x3
run until leader n1 or leader n2
write leader set x 1 x3 wait
`

// Parts of scenarios.
const (
	slow         = "cluster seed=2 net=20ms" // so that a node that is stuck causes few events
	restored     = "\nrun until leader n3\nwrite n3 set x 0 wait\nsnapshot n3 wait\n"
	lostRestore  = "run until idle\ncut n3 | n1 n2\nrestore from=n3 wait\nrun until leader n1 or leader n2\n"
	commitTooFar = "fail truncate n3 count=1\nheal\nadvance 5s\nexpect violation"
)

func TestVariants(t *testing.T) {
	tests := []struct {
		name, scenario string
		want           []string
	}{
		{
			name:     "the fault of wrong-commit without its mechanism",
			scenario: "cluster seed=2" + oldLeader + "fail truncate n3 count=1\nheal\nrun until states equal",
		},
		{
			name:     "a truncation that is done although it fails",
			scenario: "cluster seed=2" + oldLeader + "fail truncate n3 after count=1\nheal\nadvance 30s\nexpect violation follower-catches-up\nexpect violation",
			want:     []string{"cached-last-entry by stuck-follower in raft.go, appendEntries"},
		},
		{
			name: "a second bug in the same run",
			scenario: "cluster seed=2" + oldLeader + "fail append n3 count=1\nheal\nrun until violation cached-last-entry\nadvance 1s\n" +
				"hold append n2\nwrite leader set x 2\ncrash n3\nrestart n3\nadvance 30s\nexpect violation",
			want: []string{
				"cached-last-entry by stuck-follower in raft.go, appendEntries",
				"write-commits by hung-disk in raft.go, dispatchLogs",
			},
		},
		{
			name: "an empty request that waits for the disk",
			scenario: "cluster seed=4 PreVoteDisabled=true\nrun until leader\ncut n3 | n1 n2\ncrash n3\nheal\ndelay append n1 by=2s count=1\n" +
				"run until leader n1\nwrite n1 set x 1 wait\nrestart n3\nhold disk n3\nadvance 3s\nclear all\nrun until violation\nexpect violation",
			want: []string{"state-machine-safety by empty-commit in replication.go, replicateTo"},
		},
		{
			name: "a lost backup, and then an older snapshot",
			scenario: "advance 3s\nsnapshot n2 wait\nrestore from=n2 wait\nrestore from=n1\nfreeze n2\nrun until leader n1 or leader n3\nthaw n2\n" +
				"run until violation\nexpect violation",
			want: []string{"cached-last-entry by lost-restore in raft.go, restoreUserSnapshot"},
		},
		{
			name: "a change right after one that raft refuses",
			scenario: "cluster seed=3\nrun until leader\nwrite n1 set x 1\nremove n3 wait\nfreeze n1\ndemote n2\ndemote n2\nadvance 1s\n" +
				"demote n1\ndemote n2\nthaw n1\nrun until answered\nexpect config-change@last DONE",
		},
		{
			name: "the entry of a failed append below an installed snapshot",
			scenario: "cluster TrailingLogs=0\nrun until leader\nfail append n2 wrote=2 count=1\nwrite n2 set x 1\ncut n2 | n1 n3\n" +
				"run until leader and not leader n2\nwrite n3 set x 2 wait\nsnapshot n3 wait\nheal\ntransfer n2 wait\nadvance 60ms\n" +
				"crash n2\nrestart n2\nexpect violation log-matching\nexpect violation",
			want: []string{"log-matching by leftover-entries in raft.go, appendEntries"},
		},
		{
			name: "the rest of a torn append",
			scenario: "cluster seed=2\nrun until leader n3\nwrite n3 set x 0 wait\ncut n3 | n1 n2\nwrite n3 set x 1\nadvance 10ms\n" +
				"fail append n3 after count=1\nwrite n3 set x 2\nrun until leader n1 or leader n2\nheal\nrun until violation log-matching\nexpect violation",
			want: []string{"cached-last-entry by leftover-entries in raft.go, appendEntries", "log-matching by leftover-entries in raft.go, appendEntries"},
		},
		{
			name: "a truncation whose append is done although it fails",
			scenario: "cluster MaxAppendEntries=1 net=5ms\nrun until leader n2\nrun until idle\nadvance 1s\ncut n2 | n1 n3\nwrite n2 set x 1\n" +
				"run until leader n1 or leader n3\nfail append n2 after count=1\nwrite leader set x 2 wait\nheal\n" +
				"run until violation follower-catches-up\nexpect violation",
			want: []string{"follower-catches-up by stuck-follower in raft.go, appendEntries"},
		},
		{
			name: "a follower that has caught up, with an old entry after a gap",
			scenario: "cluster seed=2\nrun until leader n3\nrun until idle\ncut n3 | n1 n2\nwrite n3 set x 1 x2\nadvance 20ms\n" +
				"fail append n3 after count=1\nwrite n3 set x 2\nrun until leader n1 or leader n2\nheal\nadvance 30s\nexpect violation",
			want: []string{"cached-last-entry by leftover-entries in raft.go, appendEntries"},
		},
		{
			name:     "a restore that succeeds excuses nothing",
			scenario: slow + " MaxAppendEntries=1" + restored + "restore from=n3 wait\nrun until states equal" + strings.TrimPrefix(oldLeader, "\nrun until leader n3") + commitTooFar,
			want: []string{
				"state-machine-safety by wrong-commit in raft.go, appendEntries",
				"catalogue by wrong-commit in raft.go, appendEntries",
			},
		},
		{
			name:     "a lost restore whose node refuses entries",
			scenario: slow + restored + lostRestore + "write leader set y 1 wait\nheal\nrun until violation follower-catches-up\nexpect violation",
			want:     []string{"follower-catches-up by lost-restore in raft.go, restoreUserSnapshot"},
		},
		{
			name: "a lost restore whose node votes by it",
			scenario: `cluster seed=2 net=5ms..40ms disk=3ms..30ms inflight=1
advance 3.2s ; write n2 set x 1 x2 wait ; snapshot n2 wait ; write n2 set x 2 wait
cut n2 | n1 n3 ; write n2 set x 3 x3 ; advance 100ms ; restore from=n2
run until leader and not leader n2 ; write n3 set x 4 wait
heal ; advance 7.35s ; cut n3 | n1 ; write n3 set x 5 wait
cut n3 | n1 n2 ; elect n1 ; run until violation leader-completeness ; expect violation`,
			want: []string{"leader-completeness by lost-restore in raft.go, restoreUserSnapshot"},
		},
		{
			name: "a lost restore that another one has repaired",
			scenario: slow + restored + lostRestore + "write leader set y 1 x2 wait\nrestore from=n3 wait\nheal\nrun until install@n3 DONE\n" +
				"drop append-rpc all>n3 answers count=1\nrun until violation follower-catches-up\nexpect violation",
			want: []string{"follower-catches-up by stuck-install in raft.go, appendEntries"},
		},
		{
			name:     "a panic at a disk error",
			scenario: "cluster seed=2\nfail current-term n3\nrun until state n3 CRASHED",
		},
	}
	for i, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			tier.SlowIf(t, !tier.Has(i))
			tier.SlowAfterFirst(t)
			var got []string
			for _, d := range knownbugs.Diagnose(scenariotest.Lines(t, test.scenario).View()) {
				got = append(got, d.Class.String())
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("got %q, expected %q", got, test.want)
			}
		})
	}
}

func BenchmarkDiagnose(b *testing.B) {
	for _, name := range []string{"truncation", "stale-entries"} {
		v := scenariotest.Run(b, name).View()
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				knownbugs.Diagnose(v)
			}
		})
	}
}
