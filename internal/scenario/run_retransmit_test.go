//go:build slow

package scenario

import (
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

func TestLaterCutKeepsTheEarlierRun(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	const text = `cluster leader=n1 rpc-timeout=10s
		run until leader ; cut n3 ; write n1 set x 1 wait ; run until state n3 candidate ; heal ; run until logs equal`

	_, short, err := runText(t, text, Options{})
	if err != nil {
		t.Fatal(err)
	}
	_, long, err := runText(t, text+"\ncut n2 for=1ms", Options{})
	if err != nil {
		t.Fatal(err)
	}

	var got, want sm.Digest
	for i := range short.Kept.Events() {
		got.Add(new(long.Kept.Event(i)))
		want.Add(new(short.Kept.Event(i)))
	}
	if got != want {
		t.Errorf("with the later cut, the earlier lines give the digest %s, want %s", got, want)
	}
}
