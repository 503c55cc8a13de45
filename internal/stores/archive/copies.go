// Package archive turns archives and pipes into temporary files, for readers that need to seek or to read twice.
//
// Users never hear of those files. They know a member as if its archive were a folder: packed/beta.tgz/beta/raft.db.
// [Copies.Real] and [Copies.Shown] translate between the two paths.
package archive

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/datadir"
	"raftscope/internal/base/fsutil"
)

// Limits for all archives and pipes of one Copies together.
const (
	bytesMax   = 8 << 30
	membersMax = 20_000
)

// The errors for these limits.
var (
	errTooLarge = fmt.Errorf("archives and pipes may hold at most %d GiB in all", bytesMax>>30)
	errTooMany  = fmt.Errorf("archives may hold at most %d,000 files in all", membersMax/1000)
)

// Copies owns a private folder, which it creates when it is first needed. If the process is killed, the next one that needs such a
// folder removes it. The zero value is ready to use. Real and Shown also work on nil.
type Copies struct {
	BeforeFirst func() // if it is set, it is called before there is anything to remove

	dir     string
	places  []copyLocation
	tried   []unpackResult
	bytes   int64 // written so far, even if they were removed again
	members int
}

// copyLocation is the copy of one archive or pipe.
type copyLocation struct{ shown, real string }

// Close removes all copies.
func (c *Copies) Close() error { return datadir.Remove(c.dir) }

// Real returns the file that has the contents of a path. Without a copy, that is the path itself.
func (c *Copies) Real(path string) string {
	if c != nil {
		for _, p := range slices.Backward(c.places) { // a later one can be inside an earlier one
			if rest, err := filepath.Rel(p.shown, path); err == nil && filepath.IsLocal(rest) {
				return filepath.Join(p.real, rest)
			}
		}
	}
	return path
}

// Sources returns the paths of the archives and other files that have a copy.
func (c *Copies) Sources() (paths []string) {
	for _, p := range c.places {
		paths = append(paths, p.shown)
	}
	return paths
}

// Within reports whether a path is a folder, or below it.
func Within(path, folder string) bool {
	rest, err := filepath.Rel(folder, path)
	return err == nil && filepath.IsLocal(rest)
}

// Shown replaces the paths of copies in a path or a message.
func (c *Copies) Shown(text string) string {
	if c != nil {
		for _, p := range c.places {
			text = strings.ReplaceAll(text, p.real, p.shown)
		}
	}
	return text
}

// ShownError is Shown for an error, which may be nil.
func (c *Copies) ShownError(err error) error {
	if err == nil || c.Shown(err.Error()) == err.Error() {
		return err
	}
	return shownError{c.Shown(err.Error()), err}
}

type shownError struct {
	text string
	err  error
}

func (e shownError) Error() string { return e.text }
func (e shownError) Unwrap() error { return e.err }

// Spool copies a stream to its end. Then Real knows its name.
func (c *Copies) Spool(ctx context.Context, name string, from io.Reader) error {
	return c.Add(name, func(real string) error {
		to, err := os.OpenFile(real, createNew, 0o600)
		if err != nil {
			return err
		}
		return c.fill(ctx, to, from)
	})
}

const createNew = os.O_WRONLY | os.O_CREATE | os.O_EXCL

// Add has create make the file or folder to which Real then leads from a path. Each copy is alone in a folder, because readers look next to a raft.db.
func (c *Copies) Add(path string, create func(real string) error) error {
	if c.dir == "" {
		if c.BeforeFirst != nil {
			c.BeforeFirst()
		}
		dir := datadir.NewNameOnDisk().Of(os.Getpid())
		datadir.ClearLeftovers(filepath.Dir(dir))
		if err := datadir.Make(dir); err != nil {
			return err
		}
		c.dir = dir
	}
	home, err := os.MkdirTemp(c.dir, "")
	if err != nil {
		return c.writeError(err)
	}
	real := filepath.Join(home, filepath.Base(path))
	if err := create(real); err != nil {
		os.RemoveAll(home)
		return err
	}
	c.places = append(c.places, copyLocation{path, real})
	return nil
}

// fill writes a file, and closes it.
func (c *Copies) fill(ctx context.Context, to *os.File, from io.Reader) error {
	_, err := io.Copy(limitWriter{ctx, c, to}, from)
	if failed := to.Close(); err == nil && failed != nil {
		return c.writeError(failed)
	}
	return err
}

func (c *Copies) writeError(err error) error {
	return fmt.Errorf("copy it to %s: %w. Set %s to use another directory", filepath.Dir(c.dir), fsutil.Reason(err), datadir.Env)
}

// limitWriter stops a copy at bytesMax, or when its context ends.
type limitWriter struct {
	ctx    context.Context
	copies *Copies
	to     io.Writer
}

func (m limitWriter) Write(p []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	if !m.copies.fits(uint64(len(p))) {
		return 0, errTooLarge
	}
	n, err := m.to.Write(p)
	if m.copies.bytes += int64(n); err != nil {
		return n, m.copies.writeError(err)
	}
	return n, nil
}

func (c *Copies) fits(size uint64) bool { return size <= uint64(bytesMax-c.bytes) }
