package cli

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// TestTreeAll: a tree leaves out other writes' entries and the past of removed ones, and says so if --all shows more.
func TestTreeAll(t *testing.T) {
	tier.Slow(t)
	const (
		others = "Not shown: other entries in the same messages. --all shows them.\n"
		past   = "Not shown: the past of older entries. --all shows them.\n"
	)
	const scenario = `cluster nodes=3 leader=n1
run until leader
run until idle
cut n1 | n2 n3
write n1 set lost 1
run until leader n2 or leader n3
run until state n1 follower
write leader set a 1 wait
write leader set b 2 wait
heal
run until logs equal
run until idle
`
	file := filepath.Join(t.TempDir(), "run.rsc")
	if status, out, errs := call(t.Context(), scenario, "run", "--record", file, "-"); status != statusOK {
		t.Fatal(out, errs)
	}
	for _, c := range []struct{ print, args, has, lacks string }{
		{args: "exec@2", has: others, lacks: "b=2"},
		{args: "exec@2 --all", has: "b=2", lacks: "Not shown"},
		{args: "exec@2 --json", has: "set b=2", lacks: "Not shown"},
		{args: "exec@2 --kind exec", has: "set a 1", lacks: "Not shown"},
		{args: "truncate@n1", has: past, lacks: "append-rpc"},
		{args: "truncate@n1 --all", has: "append-rpc", lacks: "Not shown"},
		{args: "truncate@n1 --depth 1", has: "lost=1", lacks: "Not shown"},
		{args: "truncate@n1 --up", has: "set a 1", lacks: "Not shown"},
		{print: "truncate@n1", has: past, lacks: "append-rpc"},
		{print: "truncate@n1 --all", has: "append-rpc", lacks: "Not shown"},
		{print: "truncate@n1 --json", has: "append-rpc", lacks: "Not shown"},
		{print: "truncate@n1", args: "--all", has: "append-rpc", lacks: "Not shown"},
	} {
		in, args := "", []string{"tree", file}
		if c.print != "" {
			in, args = scenario+"print tree "+c.print, []string{"run", "-"}
		}
		status, out, errs := call(t.Context(), in, append(args, strings.Fields(c.args)...)...)
		if _, tree, printed := strings.Cut(out, "> print tree"); printed {
			out = tree
		}
		if status != statusOK || !strings.Contains(out, c.has) || strings.Contains(out, c.lacks) {
			t.Errorf("%+v: status %d\n%s%s", c, status, out, errs)
		}
	}
}

// TestTreeAcrossRestart: only the leader's second life sends the entry. JSON keeps that out of the children.
func TestTreeAcrossRestart(t *testing.T) {
	const scenario = `cluster nodes=3 seed=1
run until leader n2
advance 200ms
write n2 set x 1
run until entry n2:2/3 stored
crash n2
restart n2
elect n2
advance 1s
crash n1
restart n1
advance 100ms
`
	file := filepath.Join(t.TempDir(), "run.rsc")
	if status, out, errs := call(t.Context(), scenario, "run", "--record", file, "-"); status != statusOK {
		t.Fatal(out, errs)
	}

	for _, c := range []struct{ verb, args, want string }{
		{"tree", "exec@1", `^set x 1 was applied, although the client got an error`},
		{"tree", "exec@1", `disk write +entry 3 +n3 +done .* append#\d+\n`},
		{"tree", "exec@1", `n1 +applied .*\(\+1 reloaded\)`},
		{"tree", "exec@1 --all", `entry 3 +x=1 +n1 .*\(reloaded after a restart\)`},
		{"tree", "exec@1 --json", `"derived": \[\s+\{\s+"machine": "entry#\d+",\s+"role": "reloaded as"`},
		{"tree", "n1:2/3 --up", `└─ set x 1 +n2 +failed`},
		{"tree", "n1:1/1 --up", `write not recorded`},
		{"draw", "exec@1", `(?s)x=1, reloaded on n2.*disk write entry 3 on n3`},
	} {
		_, out, errs := command(t, append([]string{c.verb, file}, strings.Fields(c.args)...)...)
		if !regexp.MustCompile(c.want).MatchString(out) {
			t.Errorf("%s %s lacks %s:\n%.3000s%s", c.verb, c.args, c.want, out, errs)
		}
	}
}

// TestTreeAcrossSnapshot: n3 loses x with its disk, and never has y in its log. One snapshot brings both.
func TestTreeAcrossSnapshot(t *testing.T) {
	const scenario = `cluster nodes=3 leader=n1 TrailingLogs=0
run until leader
write n1 set x 1 wait
advance 200ms
crash n3
write n1 set y 1 wait
snapshot n1
advance 200ms
forge n3 empty
start n3
advance 1s
`
	file := filepath.Join(t.TempDir(), "run.rsc")
	if status, out, errs := call(t.Context(), scenario, "run", "--record", file, "-"); status != statusOK {
		t.Fatal(out, errs)
	}

	for args, want := range map[string]string{
		"exec@1":             `(?s)disk write +entry 3 +n3 .*installs the snapshot +up to entry 4 +n3`,
		"n3:2/4":             `(?s)^Entry 2/4 only reached n3 in a snapshot.*loads a snapshot`,
		"n3:2/4 --up":        `(?s)saves a snapshot +up to entry 4 +n1 .*entry 2/4 +y=1 +n1 .*set y 1`,
		"n3:2/4 --up --json": `"derived": \[\s+\{\s+"machine": "entry#\d+",\s+"role": "carried by"`,
		"n3:1/4 --up":        `there is no entry n3:1/4`,
	} {
		_, out, errs := command(t, append([]string{"tree", file}, strings.Fields(args)...)...)
		if !regexp.MustCompile(want).MatchString(out + errs) {
			t.Errorf("tree %s lacks %s:\n%s%s", args, want, out, errs)
		}
	}
}
