package cli

import (
	"errors"
	"io"
	"os"
	"strings"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/save/kept"
)

func TestLastLinesSayEitherKeptOrNot(t *testing.T) {
	const earlier = "Only an earlier copy of the run remains"
	full := errors.New("full")
	late := save.Inventory{Branches: []int{6}, Notes: notes.List{{Text: "late"}}}

	for _, c := range []struct {
		left       debugger.AutosaveResult
		hint, loss string
	}{
		{debugger.AutosaveResult{}, "", ""},
		{debugger.AutosaveResult{Copy: kept.Current}, "The run is kept", ""},
		{debugger.AutosaveResult{Copy: kept.Outdated, Err: full}, "", ""},
		{debugger.AutosaveResult{Copy: kept.Outdated, Err: full, Lost: debugger.UnsavedWork{Inventory: late}}, earlier, `Not kept (full): branch 6 and the note "late".`},
		{debugger.AutosaveResult{Copy: kept.Outdated, Err: full, Lost: debugger.UnsavedWork{Events: true}}, earlier, "Not kept (full): the latest events."},
		{debugger.AutosaveResult{Err: full, Lost: debugger.UnsavedWork{Events: true, Start: true}}, "", "Not kept (full): the run."},
		{debugger.AutosaveResult{Copy: kept.Current, Redacted: late}, "Only a part of the run remains", `Not kept (because of --payload): branch 6 and the note "late".`},
		{debugger.AutosaveResult{Copy: kept.Damaged, Err: full, Lost: debugger.UnsavedWork{Events: true}}, "Only a damaged copy of the run remains", "Not kept (full): the latest events."},
		{debugger.AutosaveResult{Outline: "text", Err: full, Lost: debugger.UnsavedWork{Inventory: late}}, "Your notes and commands are in text", `Not in a recording (full): branch 6 and the note "late".`},
		{debugger.AutosaveResult{Err: full, Lost: debugger.UnsavedWork{Other: true}}, "", "Not kept (full): your latest changes."},
	} {
		hint, _, _ := strings.Cut(remainsHint(c.left), ".")
		if loss := lossLine(c.left); hint != c.hint || loss != c.loss {
			t.Errorf("%+v: got %q and %q, want %q and %q", c.left, hint, loss, c.hint, c.loss)
		}
	}
}

func TestResumeSaysIfTheCopyIsOutdated(t *testing.T) {
	for want, isOutdated := range map[string]bool{"this is your run of": false, "this is only an earlier copy of your run of": true} {
		for _, variable := range []string{"HOME", "AppData", "LocalAppData", "XDG_STATE_HOME"} {
			t.Setenv(variable, t.TempDir())
		}
		slot, err := keptRuns().NewSlot()
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(slot.Path, []byte("x"), 0o600); err != nil {
			t.Fatal(err)
		}
		slot.SetOutdated(isOutdated)
		slot.Release(kept.Crashed)

		if _, notice, err := newestKept(io.Discard); !strings.HasPrefix(notice, want) {
			t.Errorf("got %q and %v, want %q", notice, err, want)
		}
	}
}
