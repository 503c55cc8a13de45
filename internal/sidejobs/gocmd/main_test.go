package gocmd

import (
	"bytes"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"raftscope/engine/record/ledger"
)

func TestMain(m *testing.M) {
	MaybeTool()
	os.Exit(m.Run())
}

// shop is a copy of the module in testdata/shop.txtar, and the current directory.
type shop struct {
	*testing.T
	dir  string
	temp string // is TMPDIR
}

// newShop gives the module raftscope's own requirements, so the module cache and the build cache have them.
func newShop(t *testing.T) shop {
	s := shop{t, t.TempDir(), t.TempDir()}
	archive, err := txtar.ParseFile("testdata/shop.txtar")
	s.check(err)
	for _, f := range archive.Files {
		s.write(f.Name, string(f.Data))
	}

	goMod := strings.Replace(s.read("../../../go.mod"), "module raftscope", "module shop", 1)
	s.write("go.mod", regexp.MustCompile(`(?m)^tool .*`).ReplaceAllString(goMod, ""))
	s.write("go.sum", s.read("../../../go.sum"))

	t.Chdir(s.dir)
	t.Setenv("GOCACHE", s.plainGo("env", "GOCACHE"))
	t.Setenv("XDG_CACHE_HOME", filepath.Join(os.Getenv("GOCACHE"), "raftscope-tests")) // a stable path, for the build cache
	t.Setenv("TMPDIR", s.temp)
	t.Setenv("TMP", s.temp)
	t.Setenv(ledger.RecordEnv, "")
	return s
}

func (s shop) check(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s shop) read(path string) string {
	s.Helper()
	text, err := os.ReadFile(path)
	s.check(err)
	return string(text)
}

func (s shop) write(name, text string) {
	s.Helper()
	path := filepath.Join(s.dir, name)
	s.check(os.MkdirAll(filepath.Dir(path), 0o700))
	s.check(os.WriteFile(path, []byte(text), 0o600))
}

func (s shop) plainGo(args ...string) string {
	s.Helper()
	out, err := exec.Command("go", args...).CombinedOutput()
	if err != nil {
		s.Fatalf("go %s: %v\n%s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

// keep returns a new directory, and asks for the recordings there.
func (s shop) keep() string {
	dir := s.TempDir()
	s.Setenv(ledger.RecordEnv, dir)
	return dir
}

// run runs "raftscope go". The status is 2 after an error, which then ends stderr. No file of the module may change.
func (s shop) run(wantStatus int, args ...string) (stdout, stderr string) {
	s.Helper()
	before := s.files(s.dir)

	var out, errs bytes.Buffer
	status, err := Command{args, strings.NewReader("input"), &out, &errs}.Run(s.Context())
	if err != nil {
		status = 2
		errs.WriteString(err.Error())
	}

	if status != wantStatus {
		s.Fatalf("go %s: status %d, want %d\n%s%s", args, status, wantStatus, &out, &errs)
	}
	if !maps.Equal(before, s.files(s.dir)) {
		s.Errorf("go %s has changed the module", args)
	}
	return out.String(), errs.String()
}

// files returns the contents of all files below dir, by their relative paths.
func (s shop) files(dir string) map[string]string {
	all := map[string]string{}
	s.check(fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			all[name] = s.read(filepath.Join(dir, name))
		}
		return err
	}))
	return all
}

// wantRecordings checks the paths of the recordings below dir. Dumps do not count.
func (s shop) wantRecordings(dir string, want ...string) {
	s.Helper()
	var got []string
	for name, contents := range s.files(dir) {
		if strings.HasSuffix(name, ".rsc") && !strings.HasSuffix(name, ".dump.rsc") {
			got = append(got, name)
		}
		if isServer := !strings.Contains(name, "Test"); isServer && strings.Contains(contents, "top secret") {
			s.Errorf("%s has the data of a command", name)
		}
	}

	slices.Sort(got)
	if !slices.Equal(got, want) {
		s.Errorf("the recordings are %q, want %q", got, want)
	}
}

func (s shop) wantText(got, want string) {
	s.Helper()
	if !strings.Contains(got, want) {
		s.Errorf("%q is missing in:\n%s", want, got)
	}
}
