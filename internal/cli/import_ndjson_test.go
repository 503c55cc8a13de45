package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestImportNDJSON(t *testing.T) {
	dir := t.TempDir()
	path, to := filepath.Join(dir, "run.ndjson"), filepath.Join(dir, "run.rsc")
	_, lines, _ := call(t.Context(), "", "export", newExportInputs(t).path("trace"), "--to", "ndjson", "-o", "-")
	if err := os.WriteFile(path, []byte(lines), 0o600); err != nil {
		t.Fatal(err)
	}
	const bare = `{"type":"header"}` + "\n"
	for _, c := range []struct {
		in     string
		args   []string
		status int
		want   string
	}{
		{"", []string{"events", path}, statusOK, "exec#2 born START"},
		{"", []string{"import", "ndjson", path, path, "-o", to}, statusInput, "got 2 files, expected one"},
		{"", []string{"import", "ndjson", path, "-o", path, "--force"}, statusInput, "is the input, expected another file"},
		{bare + `{"type":"note","at":0}`, []string{"import", "ndjson", "-", "-o", to}, statusInput, "raftscope: stdin:2: the file is cut off"},
		{"", []string{"import", "ndjson", path, "-o", to}, statusOK, "Imported "},
		{"", []string{"export", to, "--to", "ndjson", "-o", "-"}, statusOK, lines},
		{lines, []string{"import", "ndjson", "-", "-o", to}, statusInput, "add --force"},
		{strings.Replace(lines, "t7530", `\u001bx`, 1), []string{"import", "ndjson", "-", "-o", to, "--force"}, statusOK,
			"control characters were removed (1 line in all)\nraftscope: stdin: the events are not those of the export, so the recording has a new digest\n"},
	} {
		if status, out, errs := call(t.Context(), c.in, c.args...); status != c.status || !strings.Contains(out+errs, c.want) {
			t.Errorf("%v: status %d, output %.200q, errors %q", c.args, status, out, errs)
		}
	}
	if left := filesIn(dir); !slices.Equal(left, []string{"run.ndjson", "run.old.rsc", "run.rsc"}) {
		t.Errorf("got the files %v, want the first import next to the changed one", left)
	}
}
