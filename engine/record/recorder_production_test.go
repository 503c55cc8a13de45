package record_test

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http/httptest"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"

	"raftscope/engine/record"
	"raftscope/engine/record/spool"
	"raftscope/internal/testing/disktest"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
)

func TestWarnsOnceAMinute(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		s.sleep(time.Second / 2)
		s.disk.Set(disktest.Fault{Write: errors.New("full")})
		s.Mark("kept")
		s.sleep(100 * time.Second)
		s.disk.Set(disktest.Fault{})
		s.sleep(time.Minute)
		s.wantLog(
			`00:02 [WARN]  cannot write the recording: error="write n1.rsc: full" dropped-operations=0`,
			`01:02 [WARN]  cannot write the recording: error="write n1.rsc: full" dropped-operations=0`,
			`01:42 [INFO]  writing the recording again: dropped-operations=0`)
		s.wantFiles("n1.rsc: 1 kept")
	})
}

// noise writes a command, and adds marks of 512 bytes that cannot be compressed. It takes 100 ms.
func (s *solo) noise(marks int) {
	s.t.Helper()
	s.check(s.Apply(s.node, []byte("x"), 0).Error())
	random, text := rand.NewChaCha8([32]byte{0: byte(rand.Int()), 1: byte(rand.Int())}), make([]byte, 512)
	for range marks {
		random.Read(text)
		s.Mark(string(text))
	}
	s.sleep(100 * time.Millisecond)
}

func TestRecordingCountsWhatWasDropped(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		s.disk.Set(disktest.Fault{Hang: true})
		start := time.Now()
		for range 100 {
			s.noise(200)
		}
		s.want(time.Since(start).String(), "10s") // raft never waited
		s.disk.Set(disktest.Fault{})
		s.sleep(time.Second)
		s.noise(200)
		s.check(s.Close())

		paths, err := filepath.Glob(filepath.Join(s.dir, "*.rsc")) // several, if this machine's disk is nearly full
		s.check(err)
		var gaps []string
		var number, dropped uint64
		for _, path := range paths {
			for _, b := range s.batches(s.read(filepath.Base(path))) {
				if number > 0 && (b.Number != number+1 || b.Dropped != dropped) {
					gaps = append(gaps, fmt.Sprint(b.Number > number+1, b.Dropped-dropped))
				}
				number, dropped = b.Number, b.Dropped
			}
		}
		if want := fmt.Sprint(true, s.Stats().Dropped); dropped == 0 || len(gaps) != 1 || gaps[0] != want {
			t.Errorf("the gaps are %q, want only %q", gaps, want)
		}
	})
}

func TestOpenAndCloseReturnWhileTheDiskHangs(t *testing.T) {
	path := filepath.Join(t.TempDir(), "n1.rsc")
	synctest.Test(t, func(t *testing.T) {
		var disk disktest.Disk
		disk.Set(disktest.Fault{Hang: true})
		defer disk.Set(disktest.Fault{Open: syscall.EIO})
		start := time.Now()
		rec, opened := record.OpenOn(&disk, path, record.Options{Logger: hclog.NewNullLogger()})
		conf, store, snapshots, transport := singleServer()
		node, err := rec.NewRaft(conf, &register{}, store, store, snapshots, transport)
		if err != nil {
			t.Fatal(err)
		}
		_, dumped := rec.Dump("asked")
		rec.Trouble("slow write")
		if err := errors.Join(node.Apply(nil, 0).Error(), node.Shutdown().Error()); err != nil {
			t.Error(err)
		}
		for _, err := range []error{opened, dumped, rec.Close(), rec.Close()} {
			if !errors.Is(err, spool.ErrHangs) {
				t.Errorf("got %v", err)
			}
		}
		if got := time.Since(start); got != 15*time.Second {
			t.Errorf("Open, Dump and Close took %v", got)
		}
	})
}

func TestNilRecorderHasNothingToServe(t *testing.T) {
	var rec *record.Recorder
	_, dumped := rec.Dump("asked")
	_, written := rec.WriteTo(io.Discard)
	w := httptest.NewRecorder()
	rec.ServeHTTP(w, httptest.NewRequest("GET", "/", nil))
	if dumped == nil || written == nil || w.Code != 404 || rec.Stats() != (record.Stats{}) {
		t.Error(dumped, written, w.Code, rec.Stats())
	}
}

// This is the short version of bench/soak. It finds a leak of 10 bytes per write.
func TestMemoryStaysFlat(t *testing.T) {
	tier.FullOnly(t)
	withSolo(t, record.Options{DiskMax: 1 << 20, Window: 5 * time.Second, SlowWrite: time.Second}, func(t *testing.T, s *solo) {
		round := func() (heap int64) {
			for range 100 {
				for range 99 {
					s.check(s.Apply(s.node, []byte("x"), 0).Error())
				}
				s.noise(4)
			}
			s.Trouble("x")
			s.Off()
			s.On()
			s.check(s.node.Snapshot().Error())
			synctest.Wait()
			return heaptest.Live()
		}
		round()
		first := round()
		round()
		round()
		growth := round() - first
		if t.Logf("%d bytes more after 30,000 writes", growth); growth > 300_000 {
			t.Fail()
		}
	})
}
