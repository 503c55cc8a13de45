package record_test

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record"
	"raftscope/internal/testing/disktest"
)

func TestDumpHasWhatCameBeforeAndAfter(t *testing.T) {
	withSolo(t, record.Options{OnlyDumps: true, Window: time.Minute}, func(t *testing.T, s *solo) {
		s.Mark("forgotten")
		s.sleep(59 * time.Second)
		s.Mark("before")
		s.sleep(30 * time.Second)
		s.wantFiles()
		s.Trouble("slow write")
		s.sleep(4 * time.Second)
		s.Mark("after")
		s.Trouble("more of the same")
		s.sleep(2 * time.Minute)
		s.wantFiles("n1.20000101T000135.000Z.dump.rsc: 60 before, 90 dump: slow write, 94 after")
		s.wantLog(`01:30 [INFO]  will write a dump: reason="slow write" in=5s
01:35 [INFO]  wrote a dump: reason="slow write" path=n1.20000101T000135.000Z.dump.rsc`)
	})
}

func TestOneDumpAMinute(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		s.sleep(time.Second / 2)
		for range 100 {
			s.Trouble("x")
			s.sleep(700 * time.Millisecond)
		}
		s.sleep(3 * time.Minute)
		s.wantFiles(
			"n1.20000101T000006.500Z.dump.rsc: 1 dump: x",
			"n1.20000101T000106.500Z.dump.rsc: 1 dump: x, 7 dump: x",
			"n1.20000101T000206.500Z.dump.rsc: 1 dump: x, 7 dump: x, 66 dump: x",
			"n1.rsc: 1 dump: x, 7 dump: x, 66 dump: x")
	})
}

func TestDumpComesBeforeTheMemoryIsReused(t *testing.T) {
	withSolo(t, record.Options{OnlyDumps: true, MemoryMax: 2 << 20}, func(t *testing.T, s *solo) {
		for i := range 60 { // the memory lasts for 2 s
			if s.noise(200); i == 30 {
				s.Trouble("x")
			}
		}
		paths, _ := filepath.Glob(filepath.Join(s.dir, "*.dump.rsc"))
		if len(paths) != 1 || !strings.Contains(s.marks(s.read(filepath.Base(paths[0]))), "4 dump: x") {
			t.Errorf("expected one dump with the mark: %v", paths)
		}
	})
}

func TestCloseWritesThePendingDump(t *testing.T) {
	withSolo(t, record.Options{OnlyDumps: true}, func(t *testing.T, s *solo) {
		s.Trouble("storage error")
		s.check(s.Close())
		s.wantFiles("n1.20000101T000001.000Z.dump.rsc: 1 dump: storage error")
	})
}

func TestDumpWaitsForTheDiskThatCausedIt(t *testing.T) {
	withSolo(t, record.Options{OnlyDumps: true}, func(t *testing.T, s *solo) {
		s.disk.Set(disktest.Fault{Hang: true})
		s.Trouble("slow write")
		s.sleep(6 * time.Minute) // longer than the flight recorder remembers
		s.disk.Set(disktest.Fault{})
		s.sleep(time.Second)
		s.wantFiles("n1.20000101T000006.000Z.dump.rsc: 1 dump: slow write")
	})
}

func TestDumpAndWriteTo(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		path, err := s.Dump("asked")
		s.check(err)
		s.want(s.marks(s.read(filepath.Base(path))), "1 dump: asked")

		s.Mark("last")
		var file bytes.Buffer
		_, err = s.WriteTo(&file)
		s.check(err)
		s.want(s.marks(file.Bytes()), "1 dump: asked, 1 last")
	})
}
