package source

import (
	"bytes"
	"maps"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
)

func frameOf(function any) Frame {
	fn := runtime.FuncForPC(reflect.ValueOf(function).Pointer())
	file, line := fn.FileLine(fn.Entry())
	return Frame{Function: fn.Name(), File: file, Line: line}
}

// Where the compiler sees raft, without and with -trimpath.
var raftDir, trimmedDir = path.Dir(frameOf(raft.NewRaft).File), RaftModule + "@" + RaftRelease()

func TestOf(t *testing.T) {
	for _, f := range []Frame{frameOf(raft.NewRaft), frameOf(TestOf)} {
		file, err := FileOf(f)
		if err != nil {
			t.Fatal(err)
		}
		if got := file.Lines[f.Line-1].String(); !strings.HasPrefix(got, "func "+f.Name()+"(") {
			t.Errorf("%v is %q", f, got)
		}
		f.Line = len(file.Lines) + 1
		if _, err := FileOf(f); err == nil {
			t.Errorf("%v is past the end, but has no error", f)
		}
	}
	if _, err := FileOf(Frame{Function: "main.main", File: t.TempDir(), Line: 1}); err == nil {
		t.Error("a directory has no error")
	}
}

func TestMovedFunctionsDoNotFit(t *testing.T) {
	file := frameOf(split).File
	text, _ := read(file)
	for with, want := range map[string]bool{"\n\n": true, "\n": false, "\n\n\n": false} {
		if got := fits(bytes.Replace(text, []byte("\n\n"), []byte(with), 1), compiled()[file]); got != want {
			t.Errorf("with %q, fits = %v", with, got)
		}
	}
}

func TestFunctionsAreComplete(t *testing.T) {
	times := map[uintptr]int{}
	for entry := range Functions(WholeProgram) {
		times[entry]++
	}
	// The linker puts the runtime first, and the tests last.
	for _, function := range []any{runtime.GC, raft.NewRaft, raft.RaftState.String, fits, TestOf, func() {}} {
		if got := times[reflect.ValueOf(function).Pointer()]; got != 1 {
			t.Errorf("%v comes %d times", frameOf(function), got)
		}
	}
	if got := raftOrigin(); got != raftDir {
		t.Errorf("raft comes from %s, expected %s", got, raftDir)
	}
}

func (t moduleFiles) write(test *testing.T, dir string) string {
	for name, text := range t {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			test.Fatal(err)
		}
		if err := os.WriteFile(file, text, 0o600); err != nil {
			test.Fatal(err)
		}
	}
	return dir
}

// trimmed returns raft's files, and a build with -trimpath on a machine that lacks them.
func trimmed(t *testing.T) (moduleFiles, raftBuild) {
	files, err := readTree(raftDir)
	sums, _ := read("../../go.sum")
	sum := regexp.MustCompile(RaftModule + " " + RaftRelease() + ` (\S+)`).FindSubmatch(sums)
	if err != nil || sum == nil {
		t.Fatalf("release %s, sum %s: %v", RaftRelease(), sum, err)
	}
	t.Setenv("GOMODCACHE", t.TempDir())
	t.Setenv(sourceVariable, "")
	return maps.Clone(files), raftBuild{module: RaftModule, version: RaftRelease(), sum: string(sum[1])}
}

func TestFindInACheckout(t *testing.T) {
	files, b := trimmed(t)
	refused := func(want string) {
		t.Helper()
		if _, err := b.find(trimmedDir); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	refused("not on this computer. Run go mod download " + trimmedDir)
	dir := t.TempDir()
	t.Setenv(sourceVariable, dir)
	refused("is not raft's source")
	for name, text := range files {
		files[name] = bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))
	}
	files.write(t, dir)
	moduleFiles{".git/HEAD": nil, "fuzzy/go.mod": nil, "fuzzy/node.go": nil, "docs/.DS_Store": nil}.write(t, dir)
	if _, err := b.find(trimmedDir); err != nil {
		t.Error(err)
	}
	moduleFiles{"raft.go": bytes.Replace(files["raft.go"], []byte("=="), []byte("!="), 1)}.write(t, dir)
	refused("is not an exact copy")
}

func TestFindInTheCacheOfGoEnv(t *testing.T) {
	files, b := trimmed(t)
	dir := t.TempDir()
	files.write(t, filepath.Join(dir, "pkg/mod", trimmedDir))
	t.Setenv("GOENV", filepath.Join(moduleFiles{"env": []byte("GOPATH=" + dir + "\n")}.write(t, dir), "env"))
	t.Setenv("GOMODCACHE", "")
	t.Setenv("GOPATH", "")
	t.Setenv("HOME", t.TempDir())
	if _, err := b.find(trimmedDir); err != nil {
		t.Error(err)
	}
}

func TestFindNextToTheProgram(t *testing.T) {
	files, b := trimmed(t)
	unpacked, link := moduleFiles{"raftscope": nil}.write(t, t.TempDir()), filepath.Join(t.TempDir(), "link")
	programs := []string{filepath.Join(unpacked, "raftscope")}
	if os.Symlink(programs[0], link) == nil { // Windows needs a privilege
		programs = append(programs, link)
	}
	dir := files.write(t, filepath.Join(unpacked, "third_party", RaftModule))
	defer func() { executable = os.Executable }()
	for _, program := range programs {
		executable = func() (string, error) { return program, nil }
		if _, err := b.find(trimmedDir); err != nil {
			t.Errorf("%s: %v", program, err)
		}
	}
	moduleFiles{"raft.go": append(files["raft.go"], '\n')}.write(t, dir)
	if _, err := b.find(trimmedDir); err == nil || !strings.Contains(err.Error(), "is not an exact copy") {
		t.Errorf("with another version: got %v", err)
	}
}

func TestWithoutASumAllFilesMustFit(t *testing.T) {
	files, _ := trimmed(t)
	vendored := raftBuild{}
	if !vendored.matches(files, raftDir) {
		t.Error("raft's own source is refused")
	}
	files["fsm.go"] = append([]byte("\n"), files["fsm.go"]...)
	if vendored.matches(files, raftDir) {
		t.Error("a file with another line is accepted")
	}
}

func TestLink(t *testing.T) {
	f := Frame{Function: RaftModule + ".NewRaft", File: "/x/api.go", Line: 7}
	for want, replace := range map[string]*debug.Module{
		"https://github.com/hashicorp/raft/blob/v1.7.1/api.go#L7": nil,
		"https://github.com/a/fork/blob/0123456789ab/api.go#L7":   {Path: "github.com/a/fork", Version: "v1.7.4-0.20250102030405-0123456789ab"},
		"": {Path: "../raft", Version: devel},
	} {
		if got := buildOf([]*debug.Module{{Path: RaftModule, Version: "v1.7.1", Replace: replace}}).link(f); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if got := Link(frameOf(TestLink)); got != "" {
		t.Errorf("a frame outside of raft has the link %s", got)
	}
}

func TestSplit(t *testing.T) {
	got := split([]byte("\tif x\t> 1 // a\x1b\r\n\r\n`b\r\nif` ? /* open")).Lines
	want := []Line{
		{{"    ", Plain}, {"if", Keyword}, {" x    > ", Plain}, {"1", Literal}, {" ", Plain}, {"// a", Comment}},
		nil,
		{{"`b", Literal}},
		{{"if`", Literal}, {" ? ", Plain}, {"/* open", Comment}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %#v", got)
	}
}
