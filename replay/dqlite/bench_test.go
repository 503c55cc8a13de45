package dqlite

import (
	"bufio"
	"cmp"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"
)

var (
	benchMB  = flag.Int64("mb", 16, "size of BenchmarkImport's traces, in MB")
	benchDir = flag.String("traces", "", "keep BenchmarkImport's traces in this directory")
)

// The lines of a cluster. Each begins with the servers that print it. $self is that server, $i the new index and $p the one before.
// $1 to $4 are machines.
const (
	benchStart = `123 raft_start current_term:1 voted_for:0 start_index:1 n_entries:0
123 convertSetState old_state:0 new_state:1
1 convertSetState old_state:1 new_state:2
1 electionStart beginning of term 2
1 convertToLeader become leader for term 2
1 convertSetState old_state:2 new_state:3`
	benchWrite = `1 sm_obs exec pid: 7 sm_id: $1 START |
1 sm_obs exec pid: 7 sm_id: $1 BARRIER |
1 sm_obs exec pid: 7 sm_id: $1 STEPPED |
1 VfsPoll vfs poll filename:test
1 sm_obs exec pid: 7 sm_id: $1 POLLED |
1 raft_apply 1 commands starting at $i
1 sm_obs apply-request pid: 7 sm_id: $2 START |
1 sm_obs entry pid: 7 sm_id: $3 CREATED |
1 sm_relate apply-request-to-entry opid: 7 dpid: 7 id: $2 id: $3 |
1 sm_obs append pid: 7 sm_id: $4 START |
1 sm_relate entry-to-append opid: 7 dpid: 7 id: $3 id: $4 |
1 sendAppendEntries send 1 entries starting at $p to server 2 (last index $i)
1 sendAppendEntries send 1 entries starting at $p to server 3 (last index $i)
23 recvAppendEntries self:$self from:1@a leader_commit:$p n_entries:1 prev_log_index:$p prev_log_term:2, term:2
23 sm_obs append-follower pid: 7 sm_id: $1 START |
23 sm_attr append-follower-attr pid: 7 sm_id: $1 new_entries_nr 1 |
23 sm_obs entry pid: 7 sm_id: $2 CREATED |
23 sm_relate append-follower-to-entry opid: 7 dpid: 7 id: $1 id: $2 |
23 sm_obs append pid: 7 sm_id: $4 START |
23 sm_relate append-follower-to-append opid: 7 dpid: 7 id: $1 id: $4 |
123 uvAppendEnqueueRequest enqueue 1 entries
123 sm_obs append pid: 7 sm_id: $4 PENDING |
123 sm_obs append pid: 7 sm_id: $4 WRITING |
123 sm_obs append pid: 7 sm_id: $4 DONE |
1 appendLeaderCb leader: written 1 entries starting at $i: status 0
23 appendFollowerCb I/O completed on follower: status 0
23 uvClientSend connection available -> write message
23 sm_obs append-follower pid: 7 sm_id: $1 DONE |
1 recvAppendEntriesResult self:1 from:2@b last_log_index:$i rejected:0 term:2
1 replicationQuorum new commit index $i
1 sm_obs entry pid: 7 sm_id: $3 COMMITTED |
1 sm_obs apply-request pid: 7 sm_id: $2 COMPLETE |
1 sm_obs exec pid: 7 sm_id: $1 DONE |
1 sm_obs entry pid: 7 sm_id: $3 APPLIED |
1 recvAppendEntriesResult self:1 from:3@c last_log_index:$i rejected:0 term:2`
)

// writeCluster writes the traces of three servers, whose clocks are a second apart.
func writeCluster(size int64, to [3]*bufio.Writer) {
	var at time.Duration
	for i, script := 0, benchStart; size > 0; i, script = i+1, benchWrite {
		for text := range strings.SplitSeq(script, "\n") {
			servers, text, _ := strings.Cut(text, " ")
			for _, digit := range servers {
				self, machines := int(digit-'0'), 3 // per write
				if self == 1 {
					machines = 4
				}
				old := (i - 1) * machines
				values := map[string]int{"self": self, "i": i, "p": i - 1, "1": old + 1, "2": old + 2, "3": old + 3, "4": old + machines}
				at += 20 * time.Microsecond
				message := os.Expand(text, func(name string) string { return strconv.Itoa(values[name]) })
				n, _ := to[self-1].WriteString(tracerLine(at-time.Duration(self)*time.Second, message)) // Flush has the error
				size -= int64(n)
			}
		}
	}
}

// BenchmarkImport joins three traces into a recording. peak-MB is all memory that the process has got from the system. For 1 GB:
//
//	go test ./replay/dqlite -run '^$' -bench Import -mb 1000
func BenchmarkImport(b *testing.B) {
	check := func(err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	var files [3]*os.File
	var writers [3]*bufio.Writer
	for i := range files {
		file, err := os.Create(filepath.Join(cmp.Or(*benchDir, b.TempDir()), fmt.Sprintf("n%d.trace", i+1)))
		check(err)
		defer file.Close()
		files[i], writers[i] = file, bufio.NewWriterSize(file, 1<<20)
	}
	size := *benchMB * 1e6
	writeCluster(size, writers)
	for _, w := range writers {
		check(w.Flush())
	}
	traces := func() (all []io.Reader) {
		for _, file := range files {
			all = append(all, io.NewSectionReader(file, 0, size))
		}
		return all
	}
	b.SetBytes(size)
	for b.Loop() {
		clocks, err := CompareClocks(traces()...)
		check(err)
		check(Save(b.Context(), filepath.Join(b.TempDir(), "run.rsc"), clocks.NewReader(traces()...)))
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	b.ReportMetric(float64(m.Sys)/1e6, "peak-MB")
}
