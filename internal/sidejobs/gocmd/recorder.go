package gocmd

import (
	"bytes"
	"embed"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"raftscope"
)

const (
	// goOldest is the oldest Go that builds the recorder.
	goOldest = "go1.23"
	// hookDir has the package that the user's packages import, and plugDir the one that raft imports.
	hookDir = "engine/record/hook"
	plugDir = "engine/record/plug"

	hclogPath      = "github.com/hashicorp/go-hclog"
	msgpackPath    = "github.com/hashicorp/go-msgpack/v2/codec"
	oldMsgpackPath = "github.com/hashicorp/go-msgpack/codec"
	zstdPath       = "github.com/klauspost/compress/zstd"
)

//go:embed standin
var standins embed.FS

// linkedLibraries says what the recorder finds in a build. It asks the sources, because a fork can have any version.
type linkedLibraries struct {
	leaderID bool   // raft tells the ID of its leader. The recorder cannot do without
	preVote  bool   // raft is v1.7.0 or newer
	zstd     bool   // the program has a zstd that fits
	msgpack  string // the import path that raft uses
}

func librariesIn(all packageList) linkedLibraries {
	raft := all.find(raftPath)
	l := linkedLibraries{
		leaderID: mentions(raft, "func (r *Raft) LeaderWithID("),
		preVote:  mentions(raft, "type WithPreVote "),
		zstd:     mentions(all.find(zstdPath), "func WithDecodeAllCapLimit("),
		msgpack:  msgpackPath,
	}
	if raft != nil && raft.imports(oldMsgpackPath) {
		l.msgpack = oldMsgpackPath
	}
	return l
}

func mentions(p *listedPackage, text string) bool {
	return p != nil && slices.ContainsFunc(p.files(), func(path string) bool {
		contents, _ := os.ReadFile(path) // the compiler reports the error
		return bytes.Contains(contents, []byte(text))
	})
}

// recorderFiles returns the recorder's source for a build, by its paths in raftscope's module.
func recorderFiles(l linkedLibraries) (map[string][]byte, error) {
	files := map[string][]byte{}
	err := fs.WalkDir(raftscope.Recorder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.HasSuffix(name, "_test.go") {
			files[name], err = raftscope.Recorder.ReadFile(name)
		}
		return err
	})
	if err != nil {
		return nil, err
	}

	var replaced []string
	if !l.preVote {
		replaced = append(replaced, "engine/internal/tap/newer.go")
	}
	if !l.zstd {
		replaced = append(replaced, "recorder/wire/pack.go")
	}
	for _, name := range replaced {
		files[name], err = standins.ReadFile("standin/" + path.Base(name) + ".txt")
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}

// relocated returns the recorder's source with import paths that begin with root.
func relocated(l linkedLibraries, root string) (map[string][]byte, error) {
	files, err := recorderFiles(l)
	if err != nil {
		return nil, err
	}

	moved := map[string][]byte{}
	for name, text := range files {
		text = bytes.ReplaceAll(text, []byte(`"raftscope/`), []byte(`"`+root+"/"))
		text = bytes.ReplaceAll(text, []byte(msgpackPath), []byte(l.msgpack))
		moved[name] = withLanguage(text)
	}
	return moved, nil
}

// withLanguage makes a file use the language of goOldest, whatever the go line of its module says.
func withLanguage(text []byte) []byte {
	rest, hasConstraint := bytes.CutPrefix(text, []byte("//go:build "))
	if !hasConstraint {
		return slices.Concat([]byte("//go:build "+goOldest+"\n\n"), text)
	}
	constraint, rest, _ := bytes.Cut(rest, []byte("\n"))
	return slices.Concat([]byte("//go:build "+goOldest+" && ("), bytes.TrimSpace(constraint), []byte(")\n"), rest)
}
