package serverlog

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog/overview"
)

func sketchWith(t *testing.T, stored StoredState, lines string) *Story {
	t.Helper()
	s, err := readFiles(t, Options{Stored: stored}, filesOfSketch(lines)...)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// ledFor returns a term of a sketch with entries between two seconds.
func ledFor(term uint64, from, to int) StoredState {
	at := func(second int) time.Time { return time.Date(2025, 3, 9, 10, 0, second, 0, time.UTC) }
	return StoredState{Term: term, Led: []LedTerm{{Term: term, Began: at(from), Last: at(to)}}}
}

func configured(names ...string) (s StoredState) {
	for _, name := range names {
		s.Members = append(s.Members, Member{Name: name, ID: name, Address: name + ":1"})
	}
	s.EverMembers = s.Members
	return s
}

// The headline, the table, and the spans that the cockpit reads must agree on the end.
func TestStoredTerms(t *testing.T) {
	const quiet = formed + "; 4 b snapshots; 4 a SAYS [INFO]  core: usage is measured"
	unconfigured := "1 a misses c; 1.5 b misses c" + repeated(2, 30, "a retries") + strings.ReplaceAll(repeated(2, 30, "b retries"), " b", ".05 b")
	stuck := "0 a starts; 0.5 a launches; " + unconfigured
	lost := formed + "; 9 a waits b 1s; 9 a quits; 9 a follows; 10 a misses; 10 b misses a" + repeated(11, 30, "a campaigns 3", "b campaigns 3", "a retries", "b retries")

	for name, c := range map[string]struct {
		lines  string
		stored StoredState
		end    overview.Leadership
		says   string
	}{
		"the same term":         {quiet, ledFor(2, 2, 50), overview.Led, "The last leader is a."},
		"a later term":          {quiet, StoredState{Term: 3}, overview.UnknownLeader, "unknown: the data directories have reached term 3"},
		"a later leader":        {quiet, ledFor(3, 3, 3), overview.UnknownLeader, "won term 3 at 10:00:03.000"},
		"newer files":           {quiet, ledFor(3, 50, 50), overview.Led, "won term 3, after the last line"},
		"no directories":        {stuck, StoredState{}, overview.NoLeader, "By the last line about raft, there seems to have been no leader"},
		"older entries":         {stuck, ledFor(2, -50, 0), overview.NoLeader, "By the last line about raft, there seems to have been no leader"},
		"entries in the outage": {stuck, ledFor(3, 10, 40), overview.UnknownLeader, "cannot rule one out"},
		"entries after it":      {stuck, ledFor(3, 40, 40), overview.NoLeader, "By the last line about raft, there seems to have been no leader"},
		"three voters":          {unconfigured, configured("a", "b", "c"), overview.NoLeader, "has 3 voters, so a leader needs 2"},
		"more voters":           {unconfigured, configured("a", "b", "c", "d", "e"), overview.UnknownLeader, "is unknown"},
		"only campaigns":        {lost, StoredState{Term: 9}, overview.NoLeader, "until the logs end"},
		"entries without times": {lost, StoredState{Led: []LedTerm{{Term: 3}}}, overview.UnknownLeader, "won term 3, maybe after the logs end"},
	} {
		s := sketchWith(t, c.stored, c.lines)
		rows := s.Page().Rows
		spans := map[LeaderStatus]overview.Leadership{LedByServer: overview.Led, LedByNobody: overview.NoLeader, LedByUnknown: overview.UnknownLeader}
		agree := rows[len(rows)-1].Leadership == c.end && spans[s.Leadership[len(s.Leadership)-1].Led] == c.end
		isOngoing := s.Chronology.Worst != nil && s.Chronology.Worst.Ongoing
		if !agree || !strings.Contains(firstLines(s), c.says) || isOngoing != (c.end == overview.NoLeader) {
			t.Errorf("%s: expected %s and %q, got\n%s", name, c.end, c.says, s.Overview(TextOptions{Width: 100}))
		}
	}
}

// A log in local time can seem hours older than its entries.
func TestEntriesAndLogsWithoutZones(t *testing.T) {
	files := filesOfSketch("2 a leads; 2 a pipes b")
	files[1] = strings.ReplaceAll(files[1], "Z [", " [")
	s, err := readFiles(t, Options{Stored: ledFor(2, 3602, 3700)}, files...)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(firstLines(s), "The last leader is a.") {
		t.Errorf("got %s", firstLines(s))
	}
}

func TestStoredMembers(t *testing.T) {
	const calls = "1 one asks b refused; 1 one asks c refused; 2 three appends b refused"
	stored := configured("a", "b", "c")
	stored.Joined = []string{"one", "three", "b"}
	if alone, both := sketchWith(t, StoredState{}, calls), sketchWith(t, stored, calls); len(alone.Servers) != 4 || len(both.Servers) != 3 {
		t.Errorf("got the servers %v alone, and %v with the configuration", alone.Chronology.Servers, both.Chronology.Servers)
	}

	isOutsider := func(stored StoredState) bool {
		return slices.Contains(topicsOfProblems(sketchWith(t, stored, "0 b follows; 1 b idles")), TopicNotMember)
	}
	if !isOutsider(StoredState{}) || isOutsider(stored) {
		t.Error("b must only be an outsider without its directory")
	}

	if got := firstLines(sketchWith(t, configured("a", "b", "c", "d"), formed)); !strings.Contains(got, "no log is known to be from d") {
		t.Errorf("got %s", got)
	}
}

func TestBackupOfRqlite(t *testing.T) {
	s, err := readFiles(t, Options{}, "a.log", "[store] 2025/03/09 10:00:00 this node (ID=a, addr=a:1) is now Leader\n"+
		"[store] 2025/03/09 10:00:09 node loaded in 31.5ms (2048 bytes)\n")
	if err != nil {
		t.Fatal(err)
	}
	checkEpisode(t, s, TopicRestore, "a restored a backup at 10:00:09")
}
