package gocmd

import (
	goflag "flag"
	"go/version"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestRecorderHasTheDirectoriesThatItNeeds(t *testing.T) {
	tier.Slow(t)
	out, err := exec.Command("go", "list", "-deps", "raftscope/"+hookDir).Output()
	if err != nil {
		t.Fatal(err)
	}
	needed := map[string]bool{}
	for imported := range strings.FieldsSeq(string(out)) {
		if dir, ours := strings.CutPrefix(imported, "raftscope/"); ours {
			needed[dir] = true
		}
	}

	files, err := recorderFiles(linkedLibraries{preVote: true, zstd: true})
	if err != nil {
		t.Fatal(err)
	}
	embedded := map[string]bool{}
	for name := range files {
		embedded[path.Dir(name)] = true
		if strings.HasSuffix(name, "_test.go") {
			t.Errorf("a user's program gets %s", name)
		}
	}
	if !maps.Equal(embedded, needed) {
		t.Errorf("Recorder in embed.go has %v, but package hook needs %v", embedded, needed)
	}
}

// The compiler checks the language by the //go:build lines, and go vet checks the standard library.
func TestRecorderFitsTheOldestGo(t *testing.T) {
	tier.FullOnly(t)
	s := newShop(t)
	s.write("go.mod", strings.Replace(s.read("go.mod"), "module shop", "module "+recorderModule, 1))
	files, err := relocated(linkedLibraries{preVote: true, zstd: true, msgpack: msgpackPath}, recorderModule)
	s.check(err)
	for name, text := range files {
		s.write(name, string(text))
	}
	s.plainGo("vet", "-stdversion", "./engine/...", "./recorder/...", "./sm")
}

var oldestToolchain = goflag.String("oldest-go", "", "record with this toolchain, like go1.23.12, which the go command downloads")

// The first module gets all stand-ins, and the second one gets the files that they replace.
func TestOldestGoRecords(t *testing.T) {
	if *oldestToolchain == "" {
		t.Skip("needs -oldest-go")
	}
	if version.Lang(*oldestToolchain) != goOldest {
		t.Fatalf("%s is no release of %s", *oldestToolchain, goOldest)
	}

	for name, c := range map[string]struct{ requires, imports string }{
		"oldest raft": {raftPath + " v1.3.11", ""},
		"newest raft": {raftPath + " v1.7.3\ngithub.com/klauspost/compress v1.18.0", `import _ "` + zstdPath + `"`},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			t.Setenv("GOTOOLCHAIN", *oldestToolchain)
			s.write("go.mod", "module shop\ngo 1.23\nrequire (\n"+c.requires+"\n)\n")
			s.write("node/imports.go", "package node\n"+c.imports)
			s.plainGo("mod", "tidy")
			if got := s.plainGo("env", "GOVERSION"); got != *oldestToolchain {
				t.Fatalf("the module is built with %s", got)
			}
			s.wantRecords()
		})
	}
}

func TestUnpackRepairs(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	files := map[string][]byte{"a/b.go": []byte("intact")}
	first, err := unpack("recorder", files)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(first, "a/b.go"), nil, 0o600); err != nil {
		t.Fatal(err)
	}

	second, err := unpack("recorder", files)
	text, _ := os.ReadFile(filepath.Join(first, "a/b.go"))
	if err != nil || second != first || string(text) != "intact" {
		t.Errorf("%s has %q after unpacking to %s: %v", first, text, second, err)
	}
}
