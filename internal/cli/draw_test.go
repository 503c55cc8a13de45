package cli

import (
	"image/png"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
)

// The same picture goes to standard output and to files. The extension decides the format.
func TestDraw(t *testing.T) {
	tier.Slow(t)
	for _, view := range []string{"tree", "messages", "logs"} {
		dir := t.TempDir()
		svg, large := filepath.Join(dir, "a.svg"), filepath.Join(dir, "b.PNG")
		args := []string{"draw", keptRecording, "--view", view, "--title", "What <happened>?"}
		status, out, errs := command(t, args...)
		if status != 0 || errs != "" || !strings.HasPrefix(out, "<svg ") || !strings.Contains(out, "What &lt;happened&gt;?") {
			t.Fatalf("%s: status %d, errors %q\n%.300s", view, status, errs, out)
		}
		if status, more, errs := command(t, append(args, "-o", svg, "-o", large, "--scale", "1")...); status != 0 || errs != "" || more != "" {
			t.Errorf("%s: status %d, errors %q\n%.300s", view, status, errs, more)
		}
		if text, err := os.ReadFile(svg); err != nil || string(text) != out {
			t.Errorf("%s: %v\n%.300s", view, err, text)
		}
		file, err := os.Open(large)
		if err != nil {
			t.Fatal(err)
		}
		defer file.Close()
		if image, err := png.DecodeConfig(file); err != nil || image.Width < 300 || !strings.Contains(out, ` width="`+strconv.Itoa(image.Width)+`"`) {
			t.Errorf("%s: %v, %+v", view, err, image)
		}
	}
}

// Errors say what to type instead, and leave no file.
func TestDrawErrors(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	run := recordertest.NewCluster()
	run.Write()
	writeHistory(t, "run.rsc", run.Events)
	writeHistory(t, "empty.rsc", nil)
	if err := os.WriteFile("old.svg", []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ args, want string }{
		{"empty.rsc", "empty.rsc has no events: there is nothing to draw"},
		{"run.rsc -o x.jpg", `--output: got "x.jpg", expected a file that ends in .svg or .png`},
		{"run.rsc -o old.svg", "--output: old.svg already exists. To overwrite it, add --force"},
		{"run.rsc -o no/x.svg", "write no/x.svg: the directory does not exist"},
		{"run.rsc -o x.svg --scale 3", "--scale needs --output FILE.png"},
		{"run.rsc --force", "--force needs --output FILE"},
		{"run.rsc --view log", `--view: unknown view "log". Did you mean "logs"?`},
		{"run.rsc --theme pink", `--theme: unknown theme "pink", expected one of auto, light, dark, gray`},
		{"run.rsc --view logs --unfold", "--unfold needs --view tree"},
		{"run.rsc --view messages --at 1ms", "--at needs --view tree or logs"},
		{"run.rsc --nodes n1", "--nodes needs --view messages or logs"},
		{"run.rsc --to 1s", "--to needs --view messages"},
		{"run.rsc exec@1 --view logs", `got ROOT "exec@1", but only --view tree has a root`},
		{"run.rsc --at 1ms --at 2ms", "got --at 2 times, but only --view logs shows several moments"},
		{"run.rsc --at 0", "--at: nothing has happened yet at 0: there is nothing to draw"},
		{"run.rsc exec@9", `ROOT: there is no exec@9 here. To list all, type: raftscope events --filter "kind:exec type:born" run.rsc`},
		{"run.rsc --view logs --nodes n1,n9", `--nodes: unknown node "n9". Did you mean "n1"?`},
		{"run.rsc --view logs --nodes n1,n1", "--nodes: got n1 twice"},
		{"run.rsc --view messages --from 5ms --to 2ms", "the picture would begin at 0.005000s and end at 0.002000s: expected --from before --to"},
		{"run.rsc --view messages --to 0", "the picture would begin at 0.000000s and end at 0.000000s: expected --from before --to"},
		{"run.rsc --view messages --to 999999", "--to: there is no event 999999, the last one is "},
	} {
		status, out, errs := command(t, append([]string{"draw"}, strings.Fields(c.args)...)...)
		if line, _, _ := strings.Cut(errs, "\n"); status != 2 || out != "" || !strings.HasPrefix(line, "raftscope: "+c.want) {
			t.Errorf("%s: status %d, output %.100q, errors %q", c.args, status, out, errs)
		}
	}
	if files, _ := os.ReadDir("."); len(files) != 3 {
		t.Errorf("it leaves files: %v", files)
	}
}
