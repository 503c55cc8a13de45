package replace

import (
	"context"
	"errors"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/testing/savetest"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/breaks"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

var forced = Options{Force: true}

// recordingOf returns the function that writes an investigation for File.
func recordingOf(t *testing.T, v save.Investigation, opt save.Options) func(string) error {
	opt.Investigation = v
	return func(draft string) error { return save.WriteDraft(t.Context(), draft, v.Main().Run, opt) }
}

func story(t *testing.T, letters string) func(string) error {
	return recordingOf(t, savetest.Investigation(t, 1, letters), save.Options{})
}

func text(contents string) func(string) error {
	return func(path string) error { return os.WriteFile(path, []byte(contents), 0o600) }
}

// replaced writes an old file and replaces it. It checks that a file is set aside only if the result says so, and byte for byte.
func replaced(t *testing.T, name string, opt Options, old, next func(string) error) Aside {
	t.Helper()
	dir := t.TempDir()
	path := filepath.Join(dir, name)
	if err := old(path); err != nil {
		t.Fatal(err)
	}
	before, _ := os.ReadFile(path)

	aside, err := File(t.Context(), path, opt, next)
	if err != nil {
		t.Fatal(err)
	}

	files, _ := os.ReadDir(dir)
	kept, _ := os.ReadFile(aside.Path)
	if aside.Path == "" && len(files) != 1 || aside.Path != "" && (len(files) != 2 || !slices.Equal(kept, before)) {
		t.Fatalf("got %+v and the files %v", aside, files)
	}
	return aside
}

// The old file stays exactly if one of its stories begins none of the new ones, whatever their numbers and parents are.
func TestOldFileStaysIfABranchWouldBeGone(t *testing.T) {
	tier.Slow(t)
	stays := 0
	const seeds = 120
	for seed := range uint64(seeds) {
		random := rand.New(rand.NewPCG(seed, 0))
		old := savetest.Stories(random)
		old = old[:min(len(old), 2)]
		next := savetest.Stories(random)
		opt := save.Options{}
		if seed%3 == 0 {
			opt.Payload = recorder.PayloadPrefix(1) // the letter
			old, next = old[:1], next[:1]
		}
		write := func(stories []string) func(string) error {
			return recordingOf(t, savetest.Investigation(t, 1+random.IntN(len(stories)), stories...), opt)
		}

		isGone := func(story string) bool {
			return !slices.ContainsFunc(next, func(other string) bool { return strings.HasPrefix(other, story) })
		}
		aside := replaced(t, "run.rsc", forced, write(old), write(next))
		if want := slices.ContainsFunc(old, isGone); want != (aside.Path != "") {
			t.Errorf("%q over %q with the payload %s: got %+v", next, old, opt.Payload, aside)
		}
		if aside.Path != "" {
			stays++
		}
	}

	if stays < seeds/10 || stays > seeds*9/10 {
		t.Errorf("%d of %d files stay, so the seeds hardly try both cases", stays, seeds)
	}
}

func TestReasons(t *testing.T) {
	tier.Slow(t)
	note := notes.List{{Text: "keep me"}}
	edited := func(change func(*save.Branch)) func(string) error {
		v := savetest.Investigation(t, 1, "a")
		change(&v.Branches[0])
		return recordingOf(t, v, save.Options{})
	}
	noted := edited(func(b *save.Branch) { b.Notes = note })
	spoiled := func(change func([]byte) []byte) func(string) error {
		return func(path string) error {
			err := story(t, "a")(path)
			data, _ := os.ReadFile(path)
			return errors.Join(err, os.WriteFile(path, change(data), 0o600))
		}
	}
	flipped := func(at func(size int) int) func(string) error {
		return spoiled(func(data []byte) []byte {
			data[at(len(data))] ^= 2
			return data
		})
	}
	with := func(opt save.Options, recorded int, stories ...string) func(string) error {
		return recordingOf(t, savetest.Investigation(t, recorded, stories...), opt)
	}
	onlyCommands := func(journal string) func(string) error {
		v := savetest.Investigation(t, 1, "a")
		v.Branches = append(v.Branches, save.Branch{Number: 2, End: notes.Moment{Seq: 5}, Journal: []byte(journal)})
		return recordingOf(t, v, save.Options{})
	}
	stripped := save.Options{Payload: recorder.PayloadPrefix(0)}
	otherBuild := save.Options{Header: recorder.Header{Versions: map[string]string{"go": "go1.99"}}}

	for name, c := range map[string]struct {
		file      string
		old, next func(string) error
		removed   save.Inventory
		want      string
	}{
		"the same run":         {old: story(t, "a"), next: story(t, "a")},
		"an empty file":        {old: text(""), next: story(t, "a")},
		"a page over a page":   {file: "run.html", old: text("old"), next: text("new")},
		"a deleted note":       {old: noted, next: story(t, "a"), removed: save.Inventory{Notes: note}},
		"a dropped branch":     {old: with(save.Options{}, 1, "a", "b"), next: story(t, "a"), removed: save.Inventory{Branches: []int{2}}},
		"more payload":         {old: with(stripped, 1, "a"), next: story(t, "a")},
		"carried commands":     {old: onlyCommands("from the future"), next: onlyCommands("from the future")},
		"another build's run":  {old: with(otherBuild, 1, "a"), next: with(save.Options{}, 1, "ab", "c")},
		"a note":               {old: noted, next: story(t, "ab"), want: `it has the note "keep me"`},
		"a breakpoint":         {old: edited(func(b *save.Branch) { b.Breaks = []breaks.State{{Cond: "commit"}} }), next: story(t, "a"), want: "it has a breakpoint or mark"},
		"a branch":             {old: with(save.Options{}, 1, "a", "b"), next: story(t, "a"), want: "it has branch 2"},
		"other commands":       {old: onlyCommands("5 1 cluster"), next: onlyCommands("5 2 cluster"), want: "it has branch 2"},
		"a longer run":         {old: story(t, "ab"), next: story(t, "a"), want: "it has another run"},
		"a scenario":           {file: "story.txt", old: noted, next: text("heal"), want: `it has another run and the note "keep me"`},
		"only as a branch":     {old: with(otherBuild, 1, "a"), next: with(save.Options{}, 2, "a", "b"), want: "another build has recorded it"},
		"a text":               {old: text("mine"), next: story(t, "a")},
		"only zeros":           {old: text("\x00\x00\x00"), next: story(t, "a"), want: "this raftscope cannot read it"},
		"a later format":       {old: flipped(func(int) int { return 8 }), next: story(t, "a"), want: "this raftscope cannot read it"},
		"a damaged magic":      {file: "run.html", old: flipped(func(int) int { return 0 }), next: text("new"), want: "this raftscope cannot read it"},
		"damaged events":       {old: flipped(func(size int) int { return size * 2 / 3 }), next: story(t, "a"), want: "it is damaged"},
		"a cut":                {old: spoiled(func(data []byte) []byte { return data[:len(data)-9] }), next: story(t, "a"), want: "it is damaged"},
		"a killed recorder":    {old: with(save.Options{Partial: true}, 1, "a"), next: story(t, "a"), want: "it is not closed"},
		"a server's recording": {old: text(wire.ServerMagic), next: story(t, "a"), want: "it is the recording of a server"},
	} {
		if c.file == "" {
			c.file = "run.rsc"
		}
		if got := replaced(t, c.file, Options{Force: true, Removed: c.removed}, c.old, c.next); got.Because != c.want {
			t.Errorf("%s: got %q, want %q", name, got.Because, c.want)
		}
	}
}

func TestRefusalsChangeNothing(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	failure := errors.New("the disk is full")
	torn := func(draft string) error {
		return errors.Join(story(t, "b")(draft), os.Truncate(draft, 20))
	}
	recording := func(path string) error {
		rec, err := recorder.Create(path, recorder.FileOptions{Force: true})
		t.Cleanup(func() { rec.Close() })
		return err
	}
	readOnly := func(path string) error { return os.Chmod(path, 0o444) }

	for _, c := range []struct {
		ctx            context.Context
		opt            Options
		before, during func(path string) error
		write          func(string) error
		want           error
	}{
		{want: fs.ErrExist},
		{opt: forced, before: readOnly, want: save.ErrReadOnly},
		{opt: forced, during: readOnly, want: save.ErrReadOnly},
		{opt: forced, before: recording, want: ErrBusy},
		{opt: forced, during: recording, want: ErrBusy},
		{opt: forced, write: func(string) error { return failure }, want: failure},
		{opt: forced, write: torn, want: errUnreadable},
		{opt: forced, ctx: canceled, want: context.Canceled},
	} {
		dir := t.TempDir()
		path := filepath.Join(dir, "run.rsc")
		var before []byte
		meddle := func(with func(string) error) {
			if with != nil {
				if err := with(path); err != nil {
					t.Fatal(err)
				}
			}
			before, _ = os.ReadFile(path)
		}
		if c.ctx == nil {
			c.ctx = t.Context()
		}
		if c.write == nil {
			c.write = story(t, "b")
		}

		meddle(story(t, "a"))
		meddle(c.before)
		aside, err := File(c.ctx, path, c.opt, func(draft string) error {
			meddle(c.during)
			return c.write(draft)
		})

		after, _ := os.ReadFile(path)
		files, _ := os.ReadDir(dir)
		if !errors.Is(err, c.want) || aside != (Aside{}) || !slices.Equal(after, before) || len(files) != 1 {
			t.Errorf("got %v, %+v and the files %v, want %v", err, aside, files, c.want)
		}
	}
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestOldValuesAreNamed(t *testing.T) {
	const values = "has the keys and values that the new file leaves out"
	whole := recorder.Payload{}
	off := recorder.PayloadPrefix(0)
	short := recorder.PayloadPrefix(2)
	long := recorder.PayloadPrefix(10)

	for _, c := range []struct {
		old, next      recorder.Payload
		oldStory, want string
	}{
		{whole, off, "a", "it " + values},
		{whole, short, "a", "it " + values},
		{long, short, "a", "it " + values},
		{short, off, "a", "it " + values},
		{whole, off, "ab", "it has another run. It also " + values},
		{off, off, "ab", "it has another run"},
		{off, whole, "ab", "it has another run"},
		{short, long, "a", ""},
	} {
		old := recordingOf(t, savetest.Investigation(t, 1, c.oldStory), save.Options{Payload: c.old})
		next := recordingOf(t, savetest.Investigation(t, 1, "a"), save.Options{Payload: c.next})
		if _, got, _ := strings.Cut(replaced(t, "run.rsc", forced, old, next).String(), ", because "); got != c.want {
			t.Errorf("%s over %s: got %q, want %q", c.next, c.old, got, c.want)
		}
	}
}

// Each file is held open, as by a cockpit.
func TestOnlyTheLatestPlainRunStays(t *testing.T) {
	t.Chdir(t.TempDir())
	must(t, simulated(t, "a")("run.rsc"))

	var readers []*os.File
	for i, letters := range []string{"b", "c", "d"} {
		before, _ := os.ReadFile("run.rsc")
		reader, err := fsutil.OpenShared("run.rsc")
		must(t, err)
		readers = append(readers, reader)

		aside, err := File(t.Context(), "run.rsc", forced, simulated(t, letters))
		kept, _ := os.ReadFile("run.old.rsc")
		if err != nil || aside.Path != "run.old.rsc" || aside.Superseded != (i > 0) || !slices.Equal(kept, before) {
			t.Errorf("%s: got %#v and %v", letters, aside, err)
		}
	}

	for _, reader := range readers {
		reader.Close()
	}
	if files, _ := os.ReadDir("."); len(files) != 3 { // with the receipt
		t.Errorf("got the files %v", files)
	}
}

func TestOtherOldFilesAllStay(t *testing.T) {
	noted := savetest.Investigation(t, 1, "x")
	noted.Branches[0].Notes = notes.List{{Text: "keep me"}}
	watched := savetest.Investigation(t, 1, "x")
	watched.Branches[0].Breaks = []breaks.State{{Cond: "commit"}}
	damaged := func(path string) error {
		err := simulated(t, "x")(path)
		data, _ := os.ReadFile(path)
		data[len(data)*2/3] ^= 2
		return errors.Join(err, os.WriteFile(path, data, 0o600))
	}

	for name, c := range map[string]struct {
		write func(string) error
		reads []string
	}{
		"a note":       {write: recordingOf(t, noted, save.Options{})},
		"a breakpoint": {write: recordingOf(t, watched, save.Options{})},
		"branches":     {write: recordingOf(t, savetest.Investigation(t, 1, "x", "y"), save.Options{})},
		"not closed":   {write: recordingOf(t, savetest.Investigation(t, 1, "x"), save.Options{Partial: true})},
		"damage":       {write: damaged},
		"a text":       {write: text("mine")},
		"read-only":    {write: func(path string) error { return errors.Join(simulated(t, "x")(path), os.Chmod(path, 0o400)) }},
		"an input":     {write: simulated(t, "x"), reads: []string{"run.old.rsc"}},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Chdir(t.TempDir())
			must(t, c.write("run.old.rsc"), simulated(t, "a")("run.rsc"))
			before, _ := os.ReadFile("run.old.rsc")

			for _, letters := range []string{"b", "c"} {
				aside, err := File(t.Context(), "run.rsc", Options{Force: true, Reads: c.reads}, simulated(t, letters))
				after, _ := os.ReadFile("run.old.rsc")
				if err != nil || aside.Path != "run.old-2.rsc" || !slices.Equal(after, before) {
					t.Errorf("%s: got %#v and %v", letters, aside, err)
				}
			}
		})
	}
}

func TestReplacementsTakeTurns(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("only a recorder claims a file there")
	}
	t.Chdir(t.TempDir())
	must(t, story(t, "a")("run.rsc"))

	synctest.Test(t, func(t *testing.T) {
		release, err := tryClaim("run.rsc")
		must(t, err)
		if err := Check(t.Context(), "run.rsc"); !errors.Is(err, ErrBusy) {
			t.Errorf("if the other one never ends: got %v, want %v", err, ErrBusy)
		}

		result := make(chan error)
		go func() { result <- Check(t.Context(), "run.rsc") }()
		synctest.Wait()
		release()
		must(t, <-result)
	})
}

// A link stays, and the old file is set aside next to its target. The new file is private, even if everybody could read the old one.
func TestLink(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("it needs modes and symbolic links")
	}
	t.Chdir(t.TempDir())
	const target = "runs/run.rsc"
	must(t, os.Mkdir("runs", 0o700), story(t, "a")(target), os.Chmod(target, 0o644), os.Symlink(target, "link.rsc"))

	aside, err := File(t.Context(), "link.rsc", forced, story(t, "b"))
	must(t, err)
	leadsTo, _ := os.Readlink("link.rsc")
	info, _ := os.Stat(target)
	if aside.Path != "runs/run.old.rsc" || leadsTo != target || info.Mode() != 0o600 {
		t.Errorf("got %#v, a link to %q and the mode %v", aside, leadsTo, info.Mode())
	}
}
