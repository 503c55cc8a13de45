package releases

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// heldWrite works with any leader.
const heldWrite = `cluster nodes=3 seed=1
run until leader and commit all >= 2 and idle
hold append all
write leader set x 1
advance 10ms
print stack append@last
print goroutines leader
print raft leader
`

// Stacks, goroutines, variables and listings are those of the program's own release.
func TestSource(t *testing.T) {
	if *build == "" {
		t.Skip("-build names no release")
	}
	for _, r := range all(t) {
		if r.wanted() {
			t.Run(r.version, func(t *testing.T) { r.checkSource(t, r.build(t)) })
		}
	}
}

func (r release) checkSource(t *testing.T, program string) {
	stacks := output(t, program, heldWrite, "run", "-")
	line := match(t, stacks, `dispatchLogs +raft.go:(\d+)\n +leaderLoop `)[1]
	for _, want := range []string{
		`main +dispatchLogs +raft.go:` + line + ` +disk`, `fsm +runFSM `, `replicate n\d +pipelineReplicate `,
		`pipeline n\d +pipelineDecode `, `heartbeat n\d +heartbeat `, `caller +deferError.Error `,
		`currentTerm +2\n`, `commitIndex +2\n`, `replState\[n\d\].nextIndex +3\n`,
	} {
		match(t, stacks, want)
	}
	// This line is found in the source, and the one above in the binary.
	listing := output(t, program, "", "bug", "--source", "hung-disk")
	match(t, listing, `The line at fault is dispatchLogs raft.go:`+line+`, in raft `+r.version)
	match(t, listing, `▶ +`+line+` .*StoreLogs`)
	t.Logf("%s stores a leader's entries at raft.go:%s", r.version, line)
}

func output(t *testing.T, program, input string, args ...string) string {
	run := exec.Command(program, args...)
	run.Stdin = strings.NewReader(input)
	out, err := run.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", args, err, out)
	}
	return string(out)
}

func match(t *testing.T, text, pattern string) []string {
	t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("nothing matches %s in\n%s", pattern, text)
	}
	return m
}
