package kept

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftscope/internal/base/fsutil"
	"raftscope/recorder"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Source says how the files of a cockpit are written.
type Source interface {
	// Allowed returns the part of an investigation that a file may have.
	Allowed(save.Investigation) save.Investigation
	// Origin returns the options for a file with the events of a branch.
	Origin(save.Branch) save.Options
	// Options is Origin for a file with the allowed part of an investigation.
	Options(save.Investigation) save.Options
}

// Copy is an investigation on disk. It appends new events and a new investigation frame, and starts the file again when the
// branches change, or when somebody has removed or changed it.
type Copy struct {
	Path     string // required
	From     Source // required
	BytesMax int64  // required

	has      save.Investigation // what the file has
	frame    []byte             // the newest investigation frame in it
	stale    int64              // bytes of the earlier ones, uncompressed
	events   int
	commands int        // see countCommands
	marks    []copyMark // ascending
	file     *recorder.File
	created  os.FileInfo // of file
	written  time.Time   // its modification time after the last Update
	to       *save.Writer
}

// staleMax is how many bytes of superseded frames a copy may have, in addition to its own size.
const staleMax = 16 << 20

var errRemoved = errors.New("the copy was removed or changed while it was being written")

// Update brings the copy up to date, unless ctx ends first. It only reads the file if that has another modification time, so it
// misses a change that is made while it writes.
func (c *Copy) Update(ctx context.Context, work save.Investigation) error {
	if c.isTouched() {
		return c.UpdateVerified(ctx, work)
	}
	return c.update(ctx, work, c.isInPlace)
}

// UpdateVerified is Update, and always reads the file back. If it returns nil, the file at Path has the work.
func (c *Copy) UpdateVerified(ctx context.Context, work save.Investigation) error {
	return c.update(ctx, work, c.isIntact)
}

func (c *Copy) update(ctx context.Context, work save.Investigation, isGood func() bool) error {
	if c.canExtend(work) {
		err := c.extend(ctx, work)
		c.noteTime()
		if err == nil && isGood() {
			return nil
		}
		if err != nil && !errors.Is(err, recorder.ErrChanged) {
			return reasonFirst(err)
		}
	}

	if err := c.replace(ctx, work); err != nil {
		return reasonFirst(err)
	}
	c.noteTime()
	if !isGood() {
		return errRemoved
	}
	return nil
}

func (c *Copy) noteTime() {
	if info, err := os.Stat(c.Path); err == nil {
		c.written = info.ModTime()
	}
}

// isTouched reports whether somebody else seems to have written the open file.
func (c *Copy) isTouched() bool {
	info, err := os.Stat(c.Path)
	return c.file != nil && err == nil && !info.ModTime().Equal(c.written)
}

// isIntact is isInPlace, and also compares the contents.
func (c *Copy) isIntact() bool {
	if !c.isInPlace() {
		return false
	}

	file, err := fsutil.OpenShared(c.Path)
	if err != nil {
		return false
	}
	defer file.Close()
	return c.file.IsIn(file)
}

// canExtend reports whether the open file only needs new events and a new investigation frame.
func (c *Copy) canExtend(work save.Investigation) bool {
	isUsable := c.isInPlace() && c.file.Err() == nil
	return isUsable && c.stale <= staleMax+c.file.Size() && sameBranches(c.has, work)
}

// isInPlace reports whether Path leads to the open file, with all that was written. A file without a name still takes writes.
func (c *Copy) isInPlace() bool {
	if c.file == nil {
		return false
	}

	now, err := os.Stat(c.Path)
	return err == nil && os.SameFile(now, c.created) && now.Size() == c.file.Size()
}

func (c *Copy) extend(ctx context.Context, work save.Investigation) error {
	if err := c.catchUp(ctx, work); err != nil {
		return err
	}
	frame, err := c.counted(c.From.Allowed(work)).Frame()
	if err != nil || bytes.Equal(frame, c.frame) {
		return err
	}
	c.frame, c.stale = frame, c.stale+int64(len(frame))
	return cmp.Or(c.file.Attach(frame), c.file.Err())
}

// counted adds the number of commands to an investigation, so that nobody has to read the events to find the work in a copy.
func (c *Copy) counted(v save.Investigation) save.Investigation {
	v.Commands = new(c.commands)
	return v
}

// IsSlow reports whether the first copy of an investigation takes a noticeable time.
func IsSlow(work save.Investigation) bool { return !window.AreFew(work.Main().End.Seq) }

// Skip is for an Update that is left out. It lets go of the timelines that a long run has replaced since the last one.
func (c *Copy) Skip(work save.Investigation) {
	if sameBranches(c.has, work) {
		c.has = work
	}
}

// sameBranches reports whether two investigations have the same runs, except for new events in the recorded one.
func sameBranches(a, b save.Investigation) bool {
	return a.Recorded == b.Recorded && slices.EqualFunc(a.Branches, b.Branches, func(x, y save.Branch) bool {
		mayGrow := x.Number == a.Recorded || x.Recording // a followed recording would start the file again and again
		return x.Number == y.Number && x.SameRun(y) && (mayGrow || x.End == y.End)
	})
}

// previous ends the name that the old copy has until the new one is complete.
const previous = ".old"

// replace starts the file again. The old copy moves aside and the new one never moves, because Windows cannot rename a file
// that is being written.
func (c *Copy) replace(ctx context.Context, work save.Investigation) error {
	c.end()
	c.marks = c.marksIn(ctx, work.Main().Run)
	opt := c.From.Options(work)
	if err := c.makeRoom(); err != nil {
		return err
	}
	if len(work.Branches) > 1 || IsSlow(work) {
		standIn(c.Path + previous)
	}

	err := c.start(ctx, work, opt)
	if errors.Is(err, errNotReused) {
		c.marks = nil
		err = c.start(ctx, work, opt)
	}
	if err != nil {
		c.marks = nil
		restoreBackup(c.Path)
		return err
	}
	fsutil.Remove(c.Path + previous)
	return nil
}

// makeRoom creates the folder if it is gone, and moves the old copy aside if there is one.
func (c *Copy) makeRoom() error {
	if err := os.MkdirAll(filepath.Dir(c.Path), 0o700); err != nil {
		return err
	}
	if err := fsutil.Rename(c.Path, c.Path+previous); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// standIn makes an empty old copy, unless there is one. The first copy of an opened file takes a while, and gets the notes and the
// other branches last. After a kill, its beginning must not pass for the newest run, and hide the file that has everything.
func standIn(old string) {
	if file, err := os.OpenFile(old, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600); err == nil {
		file.Close()
	}
}

// start writes a new file. If it fails, it leaves none: a part of the events, without the notes, would only take the room of other runs.
func (c *Copy) start(ctx context.Context, work save.Investigation, opt save.Options) error {
	file, err := save.Begin(c.Path, work.Main().Run.Timeline(), opt)
	if err != nil {
		return err
	}

	c.events, c.commands, c.stale, c.frame = 0, 0, 0, nil
	c.file, c.to = file, save.NewWriter(file)
	c.created, _ = os.Stat(c.Path) // if it is gone already, it is not in place
	err = c.fill(ctx, work, opt.Investigation)
	if err != nil {
		c.end()
		fsutil.Remove(c.Path)
	}
	return err
}

// fill writes the events of the recorded branch into a new file, and then what is stored of the investigation.
func (c *Copy) fill(ctx context.Context, work, stored save.Investigation) error {
	c.has = work
	if err := c.reuse(); err != nil {
		return err
	}
	if err := c.catchUp(ctx, work); err != nil {
		return err
	}
	if err := cmp.Or(c.to.Attach(ctx, c.counted(stored)), c.file.Err()); err != nil {
		return err
	}
	return c.checkSize()
}

func (c *Copy) checkSize() error {
	if c.file.Size() >= c.BytesMax {
		return fmt.Errorf("the run takes more than %d MiB", c.BytesMax>>20)
	}
	return nil
}

// restoreBackup puts the last complete copy back at path, if a Copy was interrupted while it wrote another one.
func restoreBackup(path string) {
	fsutil.Rename(path+previous, path)
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && info.Size() == 0 { // see standIn
		fsutil.Remove(path)
	}
}

// Close closes the file. A later Update starts it again.
func (c *Copy) Close() {
	if main := c.has.Main(); c.file != nil && main.Run.Events() == c.events {
		save.Index(c.file, main.Run, c.From.Origin(main).Payload)
	}
	c.end()
}

// end is Close for a file that is about to be replaced, and so needs no index.
func (c *Copy) end() {
	switch main := c.has.Main(); {
	case c.file == nil:
	case main.Run.Events() == c.events:
		save.End(c.file, main.Run, c.From.Origin(main))
	default:
		c.file.CloseAs(recorder.Ending{}) // it must not look complete
	}
	c.file = nil
}

func (c *Copy) catchUp(ctx context.Context, work save.Investigation) error {
	c.has = work
	err := window.Events(ctx, work.Main().Run, c.events, func(events []sm.Event) error {
		if err := c.checkSize(); err != nil {
			return err
		}
		if err := c.to.Take(events); err != nil {
			return err
		}
		c.events += len(events)
		c.commands += countCommands(events)
		c.addMark()
		return nil
	})
	if err != nil {
		return err
	}
	return cmp.Or(c.file.Flush(), c.file.Err())
}
