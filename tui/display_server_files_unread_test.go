package tui

import (
	"testing"

	"raftscope/internal/stores/evidence"
)

func TestRecoveryNamesWhatWasNotUsed(t *testing.T) {
	files := incidentFiles()
	files.Unused = append(files.Unused, evidence.UnusedFile{Path: "consul-4.tgz", What: "a tar archive", Skipped: true})
	newCockpit(t, filesSource(files), 80, 24).seeing(":", "recover consul-3", "enter").
		shows("raftscope cannot rule out a loss of acknowledged", "consul-4.tgz is a tar archive. It is left out.")

	files.Peers = []evidence.Peers{{Path: "peers.json", Members: []evidence.Member{{ID: "typo", Address: "10.0.0.1:8300"}}}}
	c := newCockpit(t, filesSource(files), 80, 24).seeing("R")
	c.shows("No recovery: In peers.json, the ID typo is not")
	c.seeing("enter").shows("If you keep consul-1,", "In peers.json, the ID typo is not")
}

func TestFilesBeginWithWhatWasNotRead(t *testing.T) {
	files := incidentFiles()
	files.Unused = append(files.Unused, evidence.UnusedFile{Path: "consul-4.tgz", What: "a tar archive", Skipped: true})
	newCockpit(t, filesSource(files), 80, 24).shows("consul-4.tgz was not read, so the findings may be incomplete.")
}

func TestRecoveryLeavesOutFailedSnapshot(t *testing.T) {
	files := incidentFiles()
	files.Stores[2].Snapshots[0].Problem = "its state.bin is missing"

	c := newCockpit(t, filesSource(files), 160, 70).seeing("R")
	c.shows("consul-3 is left out.", "If you keep consul-1 and consul-2,", "1. Stop all servers, and copy", "6. Compare the data")
	c.seeing(":", "recover consul-3", "enter").shows("Do not keep consul-3", "consul-3 cannot restore its snapshot", "Keep only consul-1.")
}
