package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

// TestTreeAll: a tree leaves out other writes' entries and the past of removed ones, and says so if --all shows more.
func TestTreeAll(t *testing.T) {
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
		{args: "exec@2", has: others, lacks: "set b=2"},
		{args: "exec@2 --all", has: "set b=2", lacks: "Not shown"},
		{args: "exec@2 --json", has: "set b=2", lacks: "Not shown"},
		{args: "exec@2 --kind exec", has: "set a 1", lacks: "Not shown"},
		{args: "truncate@n1", has: past, lacks: "append-rpc"},
		{args: "truncate@n1 --all", has: "append-rpc", lacks: "Not shown"},
		{args: "truncate@n1 --depth 1", has: "set lost=1", lacks: "Not shown"},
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
