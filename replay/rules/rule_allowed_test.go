package rules_test

import (
	"testing"

	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Each test has something that safe clusters do, and a control that differs in one detail.

func wantBroken(t *testing.T, variant any, w *rules.Watcher, want string) {
	t.Helper()
	if ruleNames(w.Violations()) != want {
		t.Errorf("%v: got %v, expected %q", variant, w.Violations(), want)
	}
}

func TestOrderOfMembers(t *testing.T) {
	const all = rules.OneConfiguration + " " + rules.StateMachineSafety + " " + rules.LeaderCompleteness
	for members, want := range map[string]string{
		`"a b" n2 n1, n5 nonvoter, n4 nonvoter`: "",
		`"b a" n2 n1, n5 nonvoter, n4 nonvoter`: all,
		`"a b" n2 n4, n5 nonvoter, n1 nonvoter`: all,
		`"a b" n2 n1, n5 nonvoter`:              all,
	} {
		s := newInventedRun(t, 2)
		s.stores(`1/2 configuration n1 n2 "a b", n4 nonvoter, n5 nonvoter`, "n1")
		s.stores("1/2 configuration "+members, "n2")
		s.commits(2, "n1", "n2")
		s.leads("n2", 2)
		wantBroken(t, members, watched(specs(), s.events), want)
	}
}

// n2 is still in term 3 when a replication of that term tells it what was committed in term 5.
func TestFollowerInAnOldTerm(t *testing.T) {
	for _, entry := range []string{"5/2 no-op", "3/2 no-op"} {
		for term, want := range map[int64]string{4: "", 6: rules.LeaderCompleteness} {
			s := newInventedRun(t, 3)
			s.term("n2", 3)
			s.leads("n1", 5)
			s.stores(entry, "n1", "n2")
			s.commits(2, "n2")
			s.leads("n3", term)
			wantBroken(t, entry, watched(specs(), s.events), want)
		}
	}
}

func TestOnlyVotersMustKeepAWrite(t *testing.T) {
	for members, want := range map[string]string{
		"n1 n2 n3":                           "",
		"n1 n2 n3, n4 nonvoter, n5 nonvoter": "",
		"n1 n2 n3 n4 n5":                     rules.AcknowledgedWrite,
	} {
		s := newInventedRun(t, 5)
		s.nodes["n1"].node.AttrText(catalog.AttrConfigCommitted, "1: "+members)
		s.leads("n1", 2)
		x := s.writes("n1", "2/2 set x=1")
		s.stores("2/2 set x=1", "n2", "n3")
		s.commits(2, "n1")
		x.ok()
		s.truncates("n3", 2, 2)
		wantBroken(t, members, watched(specs(), s.events), want)
	}
}

// Older recordings lack the members of a loaded entry from before version 3 of the protocol.
func TestConfigurationWithoutMembers(t *testing.T) {
	for label, want := range map[string]string{
		"configuration":    "",
		"configuration n2": rules.OneConfiguration + " " + rules.StoredConfiguration,
	} {
		s := joined(t, []string{"n1", "n2"}, nil)
		s.resumes("n1", catalog.NodeFollower, 1, "", "1/1 configuration n1 n2")
		s.start("n2")
		s.load("n2", "1/1 "+label)
		s.usesConfig("n2", "1: n1 n2")

		w := s.watchJoined()
		wantBroken(t, label, w, want)
		if isUndecided(w.Undecided(), rules.OneConfiguration) != (want == "") {
			t.Errorf("%s: got undecided %v", label, w.Undecided())
		}
	}
}

// The leader has made no call since the commit, so no event shows it.
func TestWipeRightAfterTheRemoval(t *testing.T) {
	for holders, want := range map[int]string{2: "", 1: rules.DurableLog} {
		all := []string{"n1", "n2", "n3"}
		s := joined(t, all, nil)
		for _, name := range all {
			s.resumes(name, catalog.NodeFollower, 7, "1..99", "7/100 64 B")
			s.usesConfig(name, "1: n1 n2 n3")
		}
		s.commits(100, all...)
		for _, name := range all[:holders] {
			s.stores("7/101 configuration n1 n2", name)
			s.usesConfig(name, "101: n1 n2")
		}

		s.crashes("n3")
		s.start("n3")
		s.works("n3", 0)
		wantBroken(t, holders, s.watchJoined(), want)
	}
}

func TestLeaderDeposedDuringItsShutdown(t *testing.T) {
	for term, want := range map[int64]string{8: "", 7: rules.LeaderAppendOnly} {
		s := joined(t, []string{"n1"}, nil)
		s.resumes("n1", catalog.NodeLeader, 7, "1..99", "7/100 64 B")
		s.term("n1", term)
		s.truncates("n1", 100, 100)
		wantBroken(t, term, s.watchJoined(), want)
	}
}

// If n2 has an old address of n1, a stored vote for n2 can look like one for n1.
func TestVoteForAReusedAddress(t *testing.T) {
	for campaigns, want := range map[bool]string{false: "", true: rules.OneVote} {
		s := joined(t, []string{"n1"}, nil)
		s.resumes("n1", catalog.NodeFollower, 7, "1..99", "7/100 64 B")
		if campaigns {
			s.nodes["n1"].node.Move(catalog.NodeCandidate)
		}
		s.votesForItself("n1", 8)
		s.votes("n1", "n2", 8, "")
		wantBroken(t, campaigns, s.watchJoined(), want)
	}
}
