package pages_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"raftscope/internal/explain/pages"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const written = "write n1 set x 1 ; advance 200ms\n"

func printed(t *testing.T, v replay.View, op replay.MachineView) string {
	t.Helper()
	var b strings.Builder
	if err := pages.SectionOf(v, op, resultOf(t, repeater(t), v, op), false).Print(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestFirstWrite(t *testing.T) {
	const want = `in raft.db: For these 11 B, bbolt writes 12 KiB and syncs twice.
The file stays at 32 KiB. This is transaction 10, repeated on a scratch file.
call          what                            size  a power cut here leaves
write page 4  root: entries 1–3, term, vote  4 KiB  entries 1–2
write page 5  list of 2 free pages           4 KiB  entries 1–2
fdatasync     the pages, not yet in use             entries 1–2
write page 0  meta: the root is page 4       4 KiB  entries 1–2 or 1–3
fdatasync     durable from here on                  entries 1–3
`
	v := run(t, "", written)
	if got := printed(t, v, newest(t, v, catalog.Append, "n1")); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestWords(t *testing.T) {
	tier.Slow(t)
	const lose = "cut n1 ; write n1 set x 1 ; run until leader n2 or leader n3 ; heal ; advance 2s"
	for _, c := range []struct {
		options, commands string
		kind              *sm.Kind
		want, lacks       string
	}{
		{"", "hold append n1 ; " + written, catalog.Append, "Not done yet: bbolt will write 12 KiB and sync twice.", "from here on"},
		{"", "fail append n1 after ; " + written, catalog.Append, "although raft got an error", "Not done"},
		{"", "crash append n1 after ; " + written, catalog.Append, "before the node went down", "Not done"},
		{"", "write n1 set x " + strings.Repeat("v", 15_000) + " wait", catalog.Append, "grow from 32 KiB to 64 KiB", "twice"},
		{"", "crash last-vote-term n1 after ; elect n2 ; advance 50ms", catalog.Meta, "a vote for n1 in term 3", "n2"},
		{"", "disk n1 nosync ; " + written + written, catalog.Append, "4 KiB  entries 1–2\nThis is only in the cache", "fdatasync"},
		{"file-size=on", "disk n1 nosync ; write n1 set x " + strings.Repeat("y", 4000) + " wait", catalog.Append, "NoGrowSync", "fdatasync"},
		{"", "disk n1 nosync ; hold append n1 ; " + written, catalog.Append, "will write 12 KiB and not sync", "fdatasync"},
		{"", "disk n1 nosync ; " + written + "disk n1 heal", catalog.Append, "durable now", "fdatasync"},
		{"", "disk n1 nosync ; " + written + "crash n1 power", catalog.Append, "A power cut has taken this back", "fdatasync"},
		{"", "disk n1 nosync ; " + written + "disk n1 heal ; " + written, catalog.Append, "entries 1–3 or 1–4", "cache"},
		{"", lose, catalog.Truncate, "entries 1–3 or 1–2", "Not done"},
		{"disk-mode=pipelined", "hold truncate n1 ; " + lose, catalog.Append, "1 other operation will succeed first", "the old"},
		{"", "elect n2 ; advance 1s ; fail append n1 after count=1 ; write n2 set x 1 ; advance 1s", catalog.Append, "the old entries 1–4", "error"},
	} {
		v := run(t, c.options, c.commands)
		if got := printed(t, v, newest(t, v, c.kind, "n1")); !strings.Contains(got, c.want) || strings.Contains(got, c.lacks) {
			t.Errorf("%.60s: want %q, and no %q:\n%s", c.commands, c.want, c.lacks, got)
		}
	}
}

func TestObstacles(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		options, commands string
		first, last       pages.Obstacle
	}{
		{"log-store=monotonic", written, pages.Monotonic, pages.Monotonic},
		{"", "fail append n1 ; " + written, 0, pages.NeverReached},
		{"", "crash append n1 before ; " + written, 0, pages.NeverReached},
		{"", "write n1 set big 1 size=1MB wait ; " + written, 0, pages.ModeledSize},
		{"", "hold append n1 ; write n1 set big 1 size=1MB ; advance 10ms", 0, pages.ModeledSize},
		{"", "crash n1 ; forge n1 term=9 ; restart n1 ; advance 100ms", 0, pages.Forged},
		{"", "crash n2 ; forge n2 term=9 ; " + written, 0, 0},
		{"", "crash all ; recover n1 ; restart n1 ; advance 100ms", 0, pages.Recovered},
	} {
		v := run(t, c.options, c.commands)
		all := storeCalls(v, "n1")
		r := repeater(t)
		last := resultOf(t, r, v, all[len(all)-1]).Obstacle
		first := resultOf(t, r, v, all[0]).Obstacle
		if first != c.first || last != c.last {
			t.Errorf("%s: the first call has %d and the last %d, want %d and %d", c.commands, first, last, c.first, c.last)
		}
	}
}

func TestRealServers(t *testing.T) {
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) { c.Write(1, 1) })
	v := servertest.Join(t, paths...).View()
	if got := resultOf(t, repeater(t), v, newest(t, v, catalog.Append, v.Roster()[0])); got.Obstacle != pages.NotSimulated {
		t.Errorf("got %+v", got)
	}
}

func TestReleasedRecording(t *testing.T) {
	v := timelinetest.Recorded(t, filepath.Join(repo.Root, "testdata/released/044ce31e/recordings/lose.rsc")).View()
	if got := printed(t, v, newest(t, v, catalog.Truncate, "n1")); !strings.Contains(got, "For this removal, bbolt writes 12 KiB") {
		t.Error(got)
	}
}

// With file-size=on, the events have figures of the node's own file. The repeater does not read them.
func TestEqualsTheNodesFile(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(tier.Size(8)) {
		v := scenariotest.Breaking(t, diskTrouble(seed)).View()
		r := repeater(t)
		compared := 0
		for _, op := range storeCalls(v, "n2") {
			size, free := op.Number(catalog.AttrFileSize), op.Number(catalog.AttrFreePages)
			if size == 0 {
				continue
			}

			tx := resultOf(t, r, v, op).Transaction
			if list, _ := tx.Page(pages.FreeList); uint64(tx.SizeAfter) != size || uint64(list.Count) != free {
				t.Fatalf("seed %d, %s: %d bytes and %d free pages, want %d and %d", seed, op.Name(), tx.SizeAfter, list.Count, size, free)
			}
			compared++
		}
		if compared < 10 {
			t.Errorf("seed %d: only %d operations are measured", seed, compared)
		}
	}
}

// A user jumps between moments and branches of a long run. Some operations are in flight, and will fail.
func TestAnswersDoNotDependOnEarlierOnes(t *testing.T) {
	tier.Slow(t)
	const common = "client rate=50 ; advance 1s ; "
	var runs []replay.View
	var long []*window.Run
	for _, commands := range []string{"fail append n1 count=1 ; advance 4s", "cut n1 for=3s ; advance 4s"} {
		v := run(t, "", common+commands)
		runs = append(runs, v)
		long = append(long, windowtest.Roll(t, v.Timeline(), 1000, nil))
	}

	random := rand.New(rand.NewPCG(1, 1))
	kept := repeater(t)
	for range tier.Size(160) {
		i := random.IntN(len(runs))
		all := storeCalls(runs[i], "n1")
		op := all[random.IntN(len(all))]
		moment := int(op.Events()[random.IntN(len(op.Events()))]) + 1

		whole := runs[i].Timeline().At(moment)
		part, err := long[i].At(t.Context(), moment)
		if err != nil {
			t.Fatal(err)
		}
		want := resultOf(t, repeater(t), whole, whole.Machine(op.ID()))
		if got := resultOf(t, kept, part, part.Machine(op.ID())); !reflect.DeepEqual(got, want) {
			t.Fatalf("%s after %d events: got %+v, want %+v", op.Name(), moment, got, want)
		}
	}
}

func TestForecastComesTrue(t *testing.T) {
	tier.Slow(t)
	end := run(t, "TrailingLogs=3 disk=20ms", "client rate=100 calls=200 ; advance 1s ; snapshot n1 ; advance 3s")
	early, late := repeater(t), repeater(t)
	queued := 0
	for _, op := range storeCalls(end, "n1") {
		birth := end.Timeline().At(op.BornEvent() + 1)
		forecast := resultOf(t, early, birth, birth.Of(op.Machine))
		if want := resultOf(t, late, end, op).Transaction; want == nil || !reflect.DeepEqual(forecast.Transaction, want) {
			t.Fatalf("%s: expected %+v, but it wrote %+v", op.Name(), forecast.Transaction, want)
		}
		queued += forecast.Ahead
	}
	if queued == 0 {
		t.Error("no operation had another one ahead")
	}
}

func TestWorkIsSlicedAndKept(t *testing.T) {
	tier.Slow(t)
	v := run(t, "nodes=1", "client concurrency=1 set=1 calls=1000 ; advance 10s")
	all := storeCalls(v, "n1")
	r := repeater(t)
	progress := func(op replay.MachineView) (percents []int) {
		for {
			result, err := r.Advance(t.Context(), v, op)
			if err != nil || result.IsFinal() {
				return percents
			}
			percents = append(percents, result.Percent)
		}
	}

	if got := progress(all[len(all)-2]); len(got) < 2 || got[0] >= got[1] {
		t.Errorf("the progress is %v", got)
	}
	for _, i := range []int{len(all) - 1, len(all) - 3} {
		if got := progress(all[i]); got != nil {
			t.Errorf("call %d begins anew: %v", i, got)
		}
	}

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := r.Result(ctx, v, all[0]); err == nil {
		t.Error("it ignores its context")
	}
}

func TestScratchFile(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("there, a file has a name until it is closed")
	}
	v := run(t, "", "crash n1 ; restart n1 ; advance 1s")
	op := newest(t, v, catalog.Meta, "n1")
	dir := t.TempDir()
	r := repeater(t)

	t.Setenv("TMPDIR", filepath.Join(os.DevNull, "none"))
	if got := resultOf(t, r, v, op); got.Obstacle != pages.ScratchFailed {
		t.Errorf("without a directory: %+v", got)
	}

	t.Setenv("TMPDIR", dir)
	got := resultOf(t, r, v, op)
	if files, _ := os.ReadDir(dir); got.Transaction == nil || len(files) > 0 {
		t.Errorf("got %+v, and the files %v", got, files)
	}
}

func BenchmarkResult(b *testing.B) {
	for _, seconds := range []int{0, 60} {
		v := run(b, "", fmt.Sprintf("client rate=200 set=1 ; advance %dms ; client stop ; run until idle", 1000*seconds+50))
		all := storeCalls(v, "n1")
		previous, last := all[len(all)-2], all[len(all)-1]

		b.Run(fmt.Sprintf("%ds", seconds), func(b *testing.B) {
			var next float64
			for b.Loop() {
				var r pages.Repeater
				resultOf(b, &r, v, previous)
				began := b.Elapsed()
				resultOf(b, &r, v, last)
				next += float64(b.Elapsed() - began)
				r.Close()
			}
			b.ReportMetric(next/float64(b.N), "ns/next")
		})
	}
}
