package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// TestAfterAnIncident runs the commands of docs/your-system/incident.md and recover.md, which quote their output.
func TestAfterAnIncident(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the files follow from the seed, and under the race detector runs are not equal")
	}
	commands := shellCommands(t, "../../docs/your-system/incident.md")
	recovery := shellCommands(t, "../../docs/your-system/recover.md")
	commands = append(commands, recovery[1:]...) // both pages begin by making the same files
	kept, err := filepath.Abs("../../testdata/stores/outage.golden")
	if err != nil {
		t.Fatal(err)
	}
	doc, err := os.ReadFile("../../docs/formats/json.md")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	var got strings.Builder
	for _, args := range commands {
		status, out, errs := call(t.Context(), "", args...)
		if status != statusOK {
			t.Fatalf("%q: status %d: %s", args, status, errs)
		}
		if slices.Contains(args, "--json") && !json.Valid([]byte(out)) {
			t.Errorf("%q printed %s, expected JSON", args, out)
		}
		if args[0] != "run" && !slices.Contains(args, "--json") {
			got.WriteString("$ raftscope " + strings.Join(args, " ") + "\n" + filepath.ToSlash(out+errs))
		}
	}
	golden.Same(t, kept, got.String())
	for _, line := range []string{"open incident --json", "recover incident --keep gamma --json"} {
		_, out, _ := call(t.Context(), "", strings.Fields(line)...)
		checkFields(t, string(doc), out)
		var tidy bytes.Buffer
		if err := json.Indent(&tidy, []byte(out), "", "  "); err != nil || tidy.String() != out {
			t.Errorf("%s does not print indented JSON: %v", line, err)
		}
		if strings.HasPrefix(line, "open") && !strings.Contains(out, "\n    \"events\": [\n      {") {
			t.Errorf("%s lists no events", line)
		}
	}

	for _, c := range []struct{ line, want string }{
		{"recover incident --keep beta gamma --json", `"beta",`},
		{"recover incident --keep beta,gamma", "peers.json for beta and gamma"},
		{"recover --keep beta gamma incident", "peers.json for beta and gamma"},
		{"recover incident --keep beta --keep gamma", "peers.json for beta and gamma"},
		{"recover incident/alpha", "If you keep alpha,"},
		{"recover incident --keep gama", `raftscope: unknown server "gama". Did you mean "gamma"?`},
		{"recover incident/alpha --keep beta", "raftscope: the files of beta are not here, expected alpha"},
		{"recover incident/alpha.log", "raftscope: incident/alpha.log is a server's log, expected data directories"},
		{"recover --keep beta", "raftscope: missing argument: expected at least one DIR"},
		{"open incident --entries 33", "33\tterm 3\tnot committed\tgamma\t"},
		{"open incident --entries 9..2", `raftscope: --entries: got "9..2"`},
		{"incident", "raftscope: incident is a directory with the data of servers, expected a command. To open it, type: raftscope open incident"},
		{"open incident --as beta", `raftscope: --as: got "beta", expected NAME=PATH`},
		{"open incident --text --json", "raftscope: got --text and --json, expected one of them"},
		{"open incident --record x.rsc", "raftscope: --record needs a scenario or a share token"},
		{"open election --text", "raftscope: --text, --json and --entries are for the files of servers."},
		{"run --files incident outage", "raftscope: --files: incident exists, expected a new directory"},
	} {
		status, out, errs := call(t.Context(), "", strings.Fields(c.line)...)
		if !strings.Contains(out+errs, c.want) || (status == statusInput) != strings.HasPrefix(c.want, "raftscope:") {
			t.Errorf("%s: got status %d and %s, expected %s", c.line, status, out+errs, c.want)
		}
	}
	if all, _ := os.ReadDir("."); len(all) != 1 {
		t.Errorf("got the files %v, expected only the incident", all)
	}
}

func TestMadeUp(t *testing.T) {
	for first, want := range map[uint64]string{1: "", 7: "Snapshots and their members are made up: a cannot start from these files alone."} {
		store := &evidence.Store{Path: "/a", ID: "a", Term: 2, Entries: []evidence.Entry{{Index: first, Term: 2}}}
		if got := madeUp(evidence.New(evidence.Files{Stores: []*evidence.Store{store}})); got != want {
			t.Errorf("a log from entry %d without a snapshot: got %q, expected %q", first, got, want)
		}
	}
}
