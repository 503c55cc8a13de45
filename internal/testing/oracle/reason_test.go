package oracle

import (
	"testing"
	"time"
)

func TestEachWordOfAReasonNeedsProof(t *testing.T) {
	for reason, isTrue := range map[string]bool{
		"Only n2 stored entry 3.":        true,
		"n1 and n2 stored entry 3.":      false,
		"n2 and n2 stored entry 3.":      false,
		"Only n2 stored entry 4.":        false,
		"n2 was cut off from n3.":        true,
		"n2 was cut off from n1 and n3.": false,
		"n2 was cut off.":                false,

		"The link from n2 to n3 was cut.":                    false,
		"n2 was cut off from n3, so n3's response was lost.": false,

		"Disk writes on n1 were held.":    true,
		"A disk write on n1 was held.":    false,
		"Disk writes on n3 were held.":    false,
		"Truncations on n1 were held.":    false,
		"Disk writes on n1 were dropped.": false,

		"n2 stepped down.": true,
		"n3 stepped down.": false,
		"n2 stepped down, because its lease (LeaderLeaseTimeout=500ms) expired.": false,

		"n3 became leader without entry 3.":           true,
		"n3 became leader again without entry 3.":     false,
		"n3 became leader with entry 3.":              false,
		"n3 became leader and had another entry 3.":   false,
		"n1 became leader without entry 3.":           false, // only after the fate was decided
		"When n2 heard from n3, it removed entry 3.":  false,
		"n2 failed to apply entry 3 (no space left).": false,
	} {
		trial := lostTrial().add(Event{Type: "moved", Node: "n1", Kind: "node", From: "candidate", To: "leader", At: time.Minute})
		if found := Judge(trial.withReason(reason)).Findings; (len(found) == 0) != isTrue {
			t.Errorf("%s: the findings are %v", reason, found)
		}
	}
}
