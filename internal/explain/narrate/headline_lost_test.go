package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

// TestHeadlineOfLostWrites checks two writes of a leader that was cut off. The next leader has
// committed an entry at the index of the first, and nothing yet at that of the second.
func TestHeadlineOfLostWrites(t *testing.T) {
	run := scenariotest.Lines(t, `
cluster nodes=3 seed=11
run until leader n3
write n3 set a 0 wait
run until idle
cut n3 | n1 n2
write n3 set x 1
run until entry n3:2/4 stored
write n3 set y 2
run until commit n1 >= 4 or commit n2 >= 4
`)
	v := run.View()
	for ordinal, want := range map[int][2]string{
		1: {"set x 1 is lost. Another entry 4 is committed.",
			"n3 was cut off. Only n3 stored entry 4. n3 stepped down, " +
				"because its lease (LeaderLeaseTimeout=500ms) expired. n1 became leader and stored another entry 4. " +
				"n3 still has the old entry 4."},
		2: {"set y 2 is lost. Another entry 4 is committed.",
			"n3 was cut off. Only n3 stored entry 5. n3 stepped down, " +
				"because its lease (LeaderLeaseTimeout=500ms) expired. n1 became leader without entry 5. On n3, " +
				"entry 5 comes after the old entry 4."},
	} {
		m := v.Exec(ordinal + 1).Machine
		if got := [2]string{narrate.HeadlineOf(v, m).Text, narrate.Explain(v, m)}; got != want {
			t.Errorf("write %d:\n got %q\nwant %q", ordinal, got, want)
		}
	}
}

// TestEveryNodeWithLostEntry checks that the explanation names all nodes with the entry of a lost write.
func TestEveryNodeWithLostEntry(t *testing.T) {
	v := scenariotest.Lines(t, `
cluster nodes=5 seed=3
run until leader n5
write n5 set a 1 wait
run until idle
cut n5 n4 | n1 n2 n3
write n5 set b 2
run until entry n4:2/4 stored
run until commit n1 >= 4 and commit n2 >= 4
`).View()
	const want = "n4 and n5 were cut off from n1, n2 and n3. Only n4 and n5 stored entry 4. " +
		"n5 stepped down, because its lease (LeaderLeaseTimeout=500ms) expired. " +
		"n3 became leader and stored another entry 4. n4 and n5 still have the old entry 4."
	if got := narrate.Explain(v, v.Exec(2).Machine); got != want {
		t.Errorf("got %q\nwant %q", got, want)
	}
}

func TestOnlyHolderAtFirst(t *testing.T) {
	v := scenariotest.Lines(t, `
cluster leader=n1
run until leader ; run until idle
cut n1 | n2 n3
write n1 set x 1 ; advance 20ms
crash n2 ; crash n1 ; heal ; restart n1
advance 20s
`).View()
	const want = "At first, only n1 stored entry 3."
	if _, why := narrate.Describe(v, v.Exec(1).Machine, nil); !strings.Contains(why, want) {
		t.Errorf("got %q, want %q in it", why, want)
	}
}

func TestWriteOfVoteTermIsNoWholeVote(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n1\ncrash last-vote-term n1 after count=1\nadvance 3s").View()
	const want = "n1 wrote the term of its vote (2) to disk, and went down right after that."
	if h, _ := narrate.Describe(v, v.Newest(catalog.Meta, "n1").Machine, nil); h.Text != want {
		t.Errorf("got %q, want %q", h.Text, want)
	}
}
