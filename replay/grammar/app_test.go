package grammar

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/replay/cond/words"
)

func TestCommandsFitTheStateMachine(t *testing.T) {
	const app = "cluster app=shop\n"
	longest := Write{Node: "n1", Op: ApplyOp, Key: strings.Repeat("\x00", CommandBytesMax)}
	for _, c := range []struct{ text, want string }{
		{"write n1 apply x", "f:1:1: apply needs your own state machine"},
		{"cluster app=shop fsm=disk", "no fsm= with an app"},
		{"cluster fsm-batch=on app=shop", "no fsm-batch= with an app"},
		{"cluster app=a,b", "the name of a sim.App"},
		{app + "write n1 set x 1", "f:2:1: set needs the built-in state machine, but this cluster runs shop. Type: write n1 apply COMMAND"},
		{app + "read n1 get x", "read needs"},
		{app + "client incr=1", "keys or weights"},
		{app + "corrupt fsm n1", "corrupted apply"},
		{app + "fail fsm n1", "failed or"},
		{app + "fail n1:2/3", "failed or"},
		{app + "forge n1 terms=1", "a forged log"},
		{app + `write n1 apply ""`, "1 to 15360 bytes"},
		{app + "write n1 apply x" + strings.Repeat("x", CommandBytesMax), "1 to 15360 bytes"},
		{app + "client rate=5 ; hold fsm n1 ; fail append n1 ; forge n1 empty ; " + longest.String(), "<nil>"},
	} {
		if _, err := ParseFile("f", strings.NewReader(c.text)); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%.60q: %v, want %q", c.text, err, c.want)
		}
	}
}

func TestCompletionFitsTheStateMachine(t *testing.T) {
	for _, c := range []struct{ app, line, offered, hidden string }{
		{"", "write n1 ", "set", "apply"},
		{"shop", "write n1 ", "apply", "set"},
		{"shop", "re", "restart", "read"},
		{"shop", "corrupt ", "raft", "fsm"},
		{"shop", "client ", "rate=", "get="},
		{"shop", "fail ", "append", "fsm"},
		{"shop", "forge n1 ", "empty", "terms="},
	} {
		offers, _ := Parser{App: &c.app}.Complete(c.line)
		var got []string
		for _, o := range offers.All {
			got = append(got, o.Text)
		}
		if !slices.Contains(got, c.offered) || slices.Contains(got, c.hidden) {
			t.Errorf("app %q: %q offers %s", c.app, c.line, words.OneOf(got))
		}
	}
}

func TestConfigured(t *testing.T) {
	for want, edit := range map[string]func(*raft.Config){
		"cluster ProtocolVersion=2 ElectionTimeout=3s TrailingLogs=7 <nil>": func(c *raft.Config) {
			c.ProtocolVersion, c.ElectionTimeout, c.TrailingLogs = 2, 3*c.ElectionTimeout, 1
		},
		`App.Config sets MaxAppendEntries to "0", expected 1 to 1024`: func(c *raft.Config) { c.MaxAppendEntries = 0 },
		"App.Config: expected HeartbeatTimeout (1m) to be at most":    func(c *raft.Config) { c.HeartbeatTimeout = time.Minute },
		"App.Config panics: boom":                                     func(*raft.Config) { panic("boom") },
	} {
		c := DefaultCluster()
		c.TrailingLogs = 7
		if got := fmt.Sprintln(Configured(c, edit)); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
