package markdown_test

import (
	"errors"
	"fmt"
	"image/png"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/draw"
	"raftscope/internal/explain/report"
	"raftscope/internal/sidejobs/export/markdown"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

func noteAt(v replay.View, text string, page grammar.Page, subject cond.Ref) notes.Note {
	return notes.Note{Moment: notes.MomentOf(v), Text: text, Place: grammar.Place{Page: page, Subject: subject}}
}

func sourceOf(end replay.View, all ...notes.Note) markdown.Source {
	work := save.InvestigationOf(end)
	work.Branches[0].Notes = notes.List{}.With(all...)
	return markdown.Source{Name: "run.rsc", Title: "run.rsc", Files: "run.rsc", Work: work}
}

// draft returns the report about the last write, without its commands.
func draft(t *testing.T, src markdown.Source) *markdown.Report {
	t.Helper()
	var survey report.Survey
	end := src.Work.Main().Run
	must(t, window.Scan(t.Context(), end, func(p window.Part) error { return survey.Add(t.Context(), p) }))
	r, err := markdown.New(t.Context(), end, end.LastExec().Machine, &survey, src)
	must(t, err)
	return r
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, path ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(path...))
	must(t, err)
	return string(text)
}

func TestNotesHaveThePicturesOfTheirPages(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Run(t, "truncation")
	other := scenariotest.Run(t, "election").View()
	write := run.View().Exec(2)
	waiting, elected := run.AtTime(1500e6).Later(1500e6), run.AtTime(3470e6)
	gone := cond.Ref{Form: cond.ByID, Kind: catalog.Exec.Name(), ID: 1 << 30}

	src := sourceOf(run.View(),
		noteAt(waiting, "tree", grammar.PageTree, write.Ref()),
		noteAt(waiting, "of an earlier release", "", cond.Ref{}),
		noteAt(waiting, "no picture", grammar.PageEvents, write.Ref()),
		noteAt(waiting, "no such write", grammar.PageTree, gone),
		noteAt(elected, "logs", grammar.PageLogs, write.Ref()),
		noteAt(elected, "messages", grammar.PageMessages, cond.Ref{}),
	)
	elsewhere := noteAt(other.Timeline().AtTime(1400e6), "other logs", grammar.PageLogs, cond.Ref{})
	src.Work.Branches = append(src.Work.Branches, save.Branch{Number: 2, Run: other, End: notes.MomentOf(other), Notes: notes.List{elsewhere}})

	r, dir := draft(t, src), t.TempDir()
	must(t, r.SavePictures(t.Context(), dir, false, nil))
	want := fmt.Sprintf(`
### Note 1, at %s on branch 2, where the run took another course

other logs

![The logs for note 1](run-notes/1.svg)

### Note 2, at 1.500 s

tree

![The tree of %s for note 2](run-notes/2.svg)

### Note 3, at 1.500 s

of an earlier release

### Note 4, at 1.500 s

no picture

### Note 5, at 1.500 s

no such write

### Note 6, at %s

logs

![The logs for note 6](run-notes/6.svg)

### Note 7, at %[3]s

messages

![The messages for note 7](run-notes/7.svg)
`, elsewhere.Clock(run), "`"+write.Name()+"`", notes.MomentOf(elected).Clock(run))
	if page := r.Page(); !strings.Contains(page, want) {
		t.Errorf("the page lacks%s\nIt is:\n%s", want, page)
	}

	opt := draw.Options{File: "run.rsc"}
	for file, want := range map[string]*draw.Scene{
		"1.svg": draw.Logs([]replay.View{elsewhere.In(other)}, opt),
		"2.svg": draw.Tree(waiting, write.Machine, opt),
		"6.svg": draw.Logs([]replay.View{elected}, opt),
	} {
		if !strings.HasPrefix(read(t, dir, "run-notes", file), string(want.SVG(draw.Light))) {
			t.Errorf("%s is another picture than %q", file, want.Title)
		}
	}
	if messages := read(t, dir, "run-notes", "7.svg"); !strings.Contains(messages, "vote for me") || strings.Contains(messages, "removes") {
		t.Errorf("the messages are not those of the election:\n%s", messages)
	}
}

func TestNoteOnADiskOperationHasItsPages(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Run(t, "truncation")
	removal, err := cond.ParseRef(1, "truncate@1", cond.Scope{})
	must(t, err)
	long, err := windowtest.Roll(t, scenariotest.Lines(t, "cluster\nrun until leader ; truncate ; client rate=40 set=1 ; advance 5s"), 3000, nil).End(t.Context())
	must(t, err)
	if long.Timeline().FirstEvent() == 0 {
		t.Fatal("the run is short")
	}

	for _, end := range []replay.View{run.View(), long} {
		r := draft(t, sourceOf(end, noteAt(end, "disk", grammar.PageTree, removal), noteAt(end, "logs", grammar.PageLogs, removal)))
		onDisk, onLogs, _ := strings.Cut(r.Page(), "### Note 2")
		for _, want := range []string{"\ndisk\n\n```text\nin raft.db: ", "\nwrite page ", "durable from here on"} {
			if !strings.Contains(onDisk, want) || strings.Contains(onLogs, want) {
				t.Errorf("only the first note must have %q:\n%s", want, r.Page())
			}
		}
		if got := r.Pictures()[1:]; len(got) != 1 || got[0] != "run-notes/2.svg" {
			t.Errorf("the notes have the pictures %v", got)
		}
	}
}

func TestLongRunHasTheSamePictures(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; client rate=40 set=1 ; advance 2s ; cut n1 for=2s ; advance 5s")
	long, err := windowtest.Roll(t, run, 3000, nil).End(t.Context())
	must(t, err)
	if long.Timeline().FirstEvent() == 0 {
		t.Fatal("the run is short")
	}

	var all []notes.Note
	for at := sm.Time(1500e6); at < run.Now(); at += 1500e6 {
		v := run.AtTime(at).Later(at)
		earlier := noteAt(v, "earlier messages", grammar.PageMessages, cond.Ref{})
		earlier.Place.Line.At = 1400e6
		all = append(all, earlier, noteAt(v, "old tree", grammar.PageTree, v.Exec(1).Ref()), noteAt(v, "tree", grammar.PageTree, v.LastExec().Ref()),
			noteAt(v, "logs", grammar.PageLogs, cond.Ref{}), noteAt(v, "messages", grammar.PageMessages, cond.Ref{}))
	}

	wholeDir, longDir := t.TempDir(), t.TempDir()
	must(t, draft(t, sourceOf(run.View(), all...)).SavePictures(t.Context(), wholeDir, false, nil))
	must(t, draft(t, sourceOf(long, all...)).SavePictures(t.Context(), longDir, false, nil))
	for i, n := range all {
		if file := fmt.Sprintf("run-notes/%d.svg", i+1); read(t, wholeDir, file) != read(t, longDir, file) {
			t.Errorf("the %s at %s differ", n.Text, n.Clock(run))
		}
	}
}

func TestMostNotes(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Run(t, "truncation")
	var all []notes.Note
	for i := range notes.Max {
		v := run.At(run.Events() - i*run.Events()/notes.Max)
		page := []grammar.Page{grammar.PageLogs, grammar.PageMessages, grammar.PageTree}[i%3]
		all = append(all, noteAt(v, fmt.Sprint("text ", i), page, v.Timeline().View().Machines()[0].Ref()))
	}

	r := draft(t, sourceOf(run.View(), all...))
	page := r.Page()
	sections, links := strings.Count(page, "\n### Note "), strings.Count(page, "](run-notes/")
	if sections != notes.Max || links < notes.Max-10 || links != len(r.Pictures())-1 { // the first events have no tree yet
		t.Errorf("got %d sections, %d links and %d pictures", sections, links, len(r.Pictures()))
	}
}

func TestWriteReplacesNothing(t *testing.T) {
	tier.Slow(t)
	end := scenariotest.Run(t, "truncation").View()
	src := sourceOf(end, noteAt(end, "logs", grammar.PageLogs, cond.Ref{}))
	t.Chdir(t.TempDir())
	write := func(path string, force bool) error {
		_, err := markdown.Write(t.Context(), path, force, src)
		return err
	}

	for _, taken := range []string{"run.md", filepath.Join("run-notes", "1.svg")} {
		dir := t.TempDir()
		mine, page := filepath.Join(dir, taken), filepath.Join(dir, "run.md")
		must(t, os.MkdirAll(filepath.Dir(mine), 0o700))
		must(t, os.WriteFile(mine, []byte("mine"), 0o600))

		err := write(page, false)
		file, _ := errors.AsType[*fs.PathError](err)
		if !errors.Is(err, fs.ErrExist) || file == nil || file.Path != mine || read(t, mine) != "mine" {
			t.Errorf("with %s, got %v", taken, err)
		}
		if files, _ := os.ReadDir(dir); len(files) != 1 {
			t.Errorf("a report that is refused leaves %v", files)
		}

		must(t, write(page, true))
		must(t, write(page, false)) // it has the same contents
		if read(t, mine) == "mine" {
			t.Errorf("force leaves %s", taken)
		}
	}

	if err := write(filepath.Join("no", "run.md"), false); err == nil || !strings.HasSuffix(err.Error(), "run.md: the directory does not exist") {
		t.Errorf("got %v", err)
	}
}

func TestReplacedReportOnlyRemovesItsOwnPictures(t *testing.T) {
	tier.Slow(t)
	end := scenariotest.Run(t, "truncation").View()
	t.Chdir(t.TempDir())
	write := func(end replay.View, texts ...string) {
		t.Helper()
		var all []notes.Note
		for _, text := range texts {
			all = append(all, noteAt(end, text, grammar.PageLogs, cond.Ref{}))
		}
		_, err := markdown.Write(t.Context(), "run.md", true, sourceOf(end, all...))
		must(t, err)
	}
	has := func(pattern, want string) {
		t.Helper()
		found, _ := filepath.Glob(pattern)
		if got := filepath.ToSlash(strings.Join(found, " ")); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	write(end, "a", "b", "c")
	must(t, os.WriteFile("run-notes/9.svg", []byte(read(t, "run-notes/2.svg")), 0o600))
	must(t, os.WriteFile("run-notes/3.svg", []byte(strings.Replace(read(t, "run-notes/3.svg"), "n1", "alpha", 1)), 0o600))
	write(end, "a")
	has("run-notes/*", "run-notes/1.svg run-notes/3.svg run-notes/9.svg")

	must(t, errors.Join(os.Remove("run-notes/3.svg"), os.Remove("run-notes/9.svg")))
	picture := read(t, "run-exec56.png")
	_, err := png.Decode(strings.NewReader(picture))
	must(t, err)
	must(t, os.WriteFile("run-exec7.png", []byte(picture), 0o600))
	write(end.Timeline().AtTime(1169e6))
	has("run-notes", "")
	has("run-exec56.png", "")
	has("run-exec7.png", "run-exec7.png")
}
