package debugger

import (
	"fmt"
	"path/filepath"
	"testing"
)

// BenchmarkOpen saves a load with some branches, and measures each step of a user who opens that file. It reports like
// BenchmarkTravel, but the peak of memory includes making the file.
func BenchmarkOpen(b *testing.B) {
	for _, c := range []struct{ seconds, branches int }{{12, 3}, {120, 3}, {120, 10}, {1200, 3}} {
		b.Run(fmt.Sprintf("200x%ds-%d-branches", c.seconds, c.branches), func(b *testing.B) {
			path := filepath.Join(b.TempDir(), "run.rsc")
			u := newTraveler(b, true)
			u.load(200, c.seconds)
			for n := range c.branches {
				if n > 0 {
					u.undo()
				}
				u.enter(fmt.Sprintf("write leader set b %d ; advance 3s", n))
			}

			saving, err := u.d.Save(SaveRequest{File: path})
			u.must(err)
			u.await(saving, u.frame)
			u.measure("check", func() { u.d.CheckFiles().Run(b.Context()) })
			u.must(u.d.pool.Close())

			u.measure("open", func() { u.open(path) })
			u.measure("first-branch", func() { u.await(u.d.Read(u.d.branches[0]), u.frame) })
			u.measure("next-branch", func() { u.await(u.d.Read(u.d.branches[1]), u.frame) })
		})
	}
}

// open replaces the investigation with that in a file, as replay does.
func (u *traveler) open(path string) {
	r, err := read(u.b.Context(), path)
	u.must(err)
	u.b.Cleanup(func() { r.reader.Close() })

	u.d = New(Config{Timeline: r.run, Saver: &Saver{Opened: OpenedFile{File: r.file}}, Saved: r.saved})
	_, err = u.d.Restore()
	u.must(err)
}
