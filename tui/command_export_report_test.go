package tui

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestReport(t *testing.T) {
	tier.Slow(t)
	c := newCockpit(t, readSource(t, recordedTruncation(t)), 160, 36)
	t.Chdir(t.TempDir())
	c.command("goto home ; note at the start")
	for _, step := range []struct{ line, shows string }{
		{"report", "is in truncation.md, with "},
		{"report", "is in truncation-1.md, with "},
		{"report truncation.md", "is in truncation.md"},
		{"note once more", "noted at"},
		{"report truncation.md", "truncation.md already exists. To overwrite it, type: report truncation.md force"},
		{"report force", "is in truncation.md"},
		{"report no/a.md", "the directory does not exist"},
	} {
		c.command(step.line)
		c.shows(step.shows)
	}

	page, err := os.ReadFile("truncation.md")
	must(t, err)
	for _, want := range []string{" is lost. ", "\n\nat the start\n", "\n\nonce more\n", "](truncation-exec", "--record again-truncation.rsc"} {
		if !strings.Contains(string(page), want) {
			t.Errorf("the page lacks %q:\n%s", want, page)
		}
	}
}

func TestReportOnlyNamesAFileThatHasTheRun(t *testing.T) {
	tier.Slow(t)
	c := afterLoss(t).note("lost")
	t.Chdir(t.TempDir())
	names := func(want string) {
		t.Helper()
		c.command("report a.md force")
		picture, err := os.ReadFile("a-notes/1.svg")
		must(t, err)
		if got := regexp.MustCompile(`[\w-]+\.rsc`).Find(picture); string(got) != want {
			t.Errorf("the picture names %q, want %q", got, want)
		}
	}

	names("")
	c.command("save talk.rsc ; save talk.txt")
	names("talk.rsc")
	c.command("advance 1s")
	names("")
	c.command("save gone.rsc")
	must(t, os.Remove("gone.rsc"))
	names("")
}

func TestReportOfNothing(t *testing.T) {
	c := beforeTheFirstElection(t)
	t.Chdir(t.TempDir())
	c.command("report")
	c.shows("there is no write or election to report yet")
	if files, _ := os.ReadDir("."); len(files) > 0 {
		t.Errorf("it leaves %v", files)
	}
}
