package engine

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"raftscope/internal/base/human"
	"raftscope/internal/stores/store"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// SourceChecksums remembers what the files of forge from= have contained. A re-execution reads them again, and equal events do not prove
// that they are the same: a snapshot or an old entry only shows once a node applies it.
// The zero value is ready, and may be used from any goroutine.
type SourceChecksums struct {
	mu   sync.Mutex
	sums map[sourceRead]sourceChecksum
}

// sourceRead is a path, and the digest of the run before the command that has read it. A zero digest stands for the newest one.
type sourceRead struct {
	path  string
	after sm.Digest
}

type sourceChecksum [sha256.Size]byte

func (all *SourceChecksums) add(r sourceRead, sum sourceChecksum) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.sums == nil {
		all.sums = map[sourceRead]sourceChecksum{}
	}
	all.sums[r] = sum
	all.sums[sourceRead{path: r.path}] = sum
}

// find falls back on the newest reading of the path, because a run with other options has other digests.
func (all *SourceChecksums) find(r sourceRead) (sum sourceChecksum, ok bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if sum, ok = all.sums[r]; !ok {
		sum, ok = all.sums[sourceRead{path: r.path}]
	}
	return sum, ok
}

// doReading is doLine for a command that may read a server's files. again says that the command has run before.
func (s *Session) doReading(cmd grammar.Command, line string, again bool) error {
	forge, _ := cmd.(grammar.Forge)
	if forge.From == "" || s.opt.Sources == nil {
		return s.doLine(line)
	}

	r := sourceRead{forge.From, s.digest}
	if !filepath.IsAbs(r.path) {
		r.path = filepath.Join(s.setup.base, r.path)
	}
	sum, err := checksumOf(r.path)
	if err != nil { // the command will say what is wrong
		return s.doLine(line)
	}

	name := human.Clip(forge.From, 200)
	before, isKnown := s.opt.Sources.find(r)
	if again && isKnown && sum != before {
		return fmt.Errorf("%s has changed since the run read it. Put the old files back, or start a new run", name)
	}
	if err := s.doLine(line); err != nil {
		return err
	}

	s.opt.Sources.add(r, sum)
	if again && !isKnown && s.opt.Warn != nil {
		s.opt.Warn(name + " was read again. It gives the same events so far, but its other contents are not checked")
	}
	return nil
}

// checksumOf covers the names and contents of all files that belong to the server at a path.
func checksumOf(path string) (sourceChecksum, error) {
	parts, err := store.Parts(context.Background(), path)
	if err != nil {
		return sourceChecksum{}, err
	}

	hash := sha256.New()
	for _, part := range parts {
		if part, err = filepath.EvalSymlinks(part); err != nil {
			return sourceChecksum{}, err
		}
		err := filepath.WalkDir(part, func(file string, _ fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			return hashFile(hash, file, file[len(part):])
		})
		if err != nil {
			return sourceChecksum{}, err
		}
	}
	return sourceChecksum(hash.Sum(nil)), nil
}

// hashFile writes a name and the file's contents, if it is a regular file.
func hashFile(hash io.Writer, path, name string) error {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return err
	}
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()

	fmt.Fprintln(hash, name, info.Size())
	_, err = io.Copy(hash, file)
	return err
}
