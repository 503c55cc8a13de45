//go:build unix

package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestCommandForWithheldPeersWorks(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	writeHealthyFiles(t, "inc")
	const odd = `it's  my "copy" of $HOME; *`
	for dir, from := range map[string]string{odd + "/n1": "inc/n1", "-old/n1": "inc/n1", "n1": "inc/n1", "n2": "inc/n2"} {
		if err := os.CopyFS(dir, os.DirFS(from)); err != nil {
			t.Fatal(err)
		}
	}

	for _, c := range []struct {
		args    []string
		servers int
	}{
		{[]string{"inc"}, 3},
		{[]string{"n1"}, 1},
		{[]string{odd}, 1},
		{[]string{"--", "-old"}, 1},
		{[]string{"--as", "n1=" + odd}, 1},
		{[]string{"--as", "n1=n1", "--as", "n2=n2"}, 2},
	} {
		_, _, errs := command(t, append([]string{"recover", "--peers"}, c.args...)...)
		_, line, found := strings.Cut(errs, "type: raftscope ")
		words, err := exec.Command("sh", "-c", `printf '%s\n' `+line).Output()
		if !found || err != nil {
			t.Fatalf("%q: got %s and %v", c.args, errs, err)
		}

		status, out, errs := command(t, strings.Split(strings.TrimSuffix(string(words), "\n"), "\n")...)
		if status != statusOK || strings.Count(out, `"id"`) != c.servers {
			t.Errorf("%s: got status %d, %s and %s, expected %d servers", line, status, out, errs, c.servers)
		}
	}
}
