package cluster

import (
	"os"
	"regexp"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/runtimeseed"
)

func TestCompactionLeavesNoResidentPages(t *testing.T) {
	dir := t.TempDir()
	resident := regexp.MustCompile(`(?s)` + regexp.QuoteMeta(dir) + `.*?Rss: +(\d+) kB`)

	var logs []*raft.Log
	for i := range uint64(4 * tailBatch) {
		logs = append(logs, &raft.Log{Index: i + 1})
	}
	file := openFile(t, dir)
	if err := file.StoreLogs(logs); err != nil {
		t.Fatal(err)
	}

	tail := &tailLog{nodeLog: file, chance: new(runtimeseed.Source)}
	if err := tail.DeleteRange(1, 3*tailBatch); err != nil {
		t.Fatal(err)
	}

	mappings, _ := os.ReadFile("/proc/self/smaps")
	found := resident.FindSubmatch(mappings)
	if found == nil {
		t.Skip("the system does not list the file's mapping")
	}
	if size := string(found[1]); size != "0" {
		t.Errorf("%s kB of the file are resident", size)
	}
	if first, err := tail.FirstIndex(); first != 3*tailBatch+1 {
		t.Errorf("the first index is %d, with the error %v", first, err)
	}
}
