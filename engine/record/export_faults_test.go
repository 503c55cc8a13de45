package record

import (
	"io/fs"

	"raftscope/engine/record/spool"
	"raftscope/internal/testing/disktest"
)

// OpenOn is Open on a disk that a test can break.
func OpenOn(disk *disktest.Disk, path string, o Options) (*Recorder, error) {
	forSpool := o.forSpool()
	forSpool.OpenFile = func(path string, flag int, mode fs.FileMode) (spool.File, error) {
		return disk.OpenFile(path, flag, mode)
	}
	return open(path, o, forSpool)
}

// Trouble is what a life calls for a slow write, a lost leader or an error.
func (r *Recorder) Trouble(why string) { r.trouble(why) }
