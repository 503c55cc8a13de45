package human_test

import (
	"strings"
	"testing"

	"raftscope/internal/base/human"
)

func TestNearest(t *testing.T) {
	known := []string{"leader", "logs", "last", "--moves", "HeartbeatTimeout", "truncation-pipelined", "truncation"}
	for word, want := range map[string]string{
		"leader": "leader", "LEADER": "leader", "laeder": "leader", "leadre": "leader", "leder": "leader", "ledr": "",
		"log": "logs", "lst": "last", "las": "last", "xyz": "", "": "", "--move": "--moves", "heartbeattimeut": "HeartbeatTimeout", "heart": "HeartbeatTimeout", "truncatio": "truncation",
		strings.Repeat("l", 70): "",
	} {
		if got := human.Nearest(word, known); got != want {
			t.Errorf("Nearest(%q) = %q, want %q", word, got, want)
		}
	}
}

func TestUnknown(t *testing.T) {
	known, long := []string{"leader", "logs"}, strings.Repeat("é", 60)
	same(t, [][2]string{
		{human.Unknown("view", "laeder", known).Error(), `unknown view "laeder". Did you mean "leader"?`},
		{human.Unknown("view", "\x1b", known).Error(), `unknown view "\x1b", expected one of leader, logs`},
		{human.Unknown("view", long, known[:1]).Error(), `unknown view "` + long + `", expected leader`},
		{human.Unknown("view", long+"x", nil).Error(), `unknown view "` + long + `...", expected nothing more`},
	})
}
