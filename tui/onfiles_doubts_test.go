package tui

import (
	"testing"

	"raftscope/internal/incident/evidence"
)

func TestRecoveryNamesWhatWasNotUsed(t *testing.T) {
	files := incidentFiles()
	files.Unused = append(files.Unused, evidence.Unused{Path: "consul-4.tgz", What: "a tar archive", Matters: true})
	newCockpit(t, filesSource(files), 80, 24).seeing(":", "recover consul-3", "enter").
		shows("raftscope cannot rule out a loss.", "consul-4.tgz is a tar archive. It is left out.")

	files.Peers = []evidence.Peers{{Path: "peers.json", Members: []evidence.Member{{ID: "typo", Address: "10.0.0.1:8300"}}}}
	c := newCockpit(t, filesSource(files), 80, 24).seeing("R")
	c.shows("No recovery: In peers.json, the ID typo is not")
	c.seeing("enter").shows("If you keep consul-1,", "In peers.json, the ID typo is not")
}
