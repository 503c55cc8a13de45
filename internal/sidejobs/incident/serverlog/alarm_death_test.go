package serverlog

import (
	"fmt"
	"strings"
	"testing"
)

func TestDeathOfFiles(t *testing.T) {
	lines := map[string]string{
		"start":     `2025-03-09T@.000Z [INFO]  agent.server.raft: initial configuration: index=1 servers=[]`,
		"follows":   `2025-03-09T@.000Z [WARN]  agent.server.raft: clearing log suffix: from=5 to=6`,
		"campaigns": `2025-03-09T@.000Z [WARN]  agent.server.raft: Election timeout reached, restarting election`,
		"snapshots": `2025-03-09T@.000Z [ERROR] agent: Error starting agent: error="Failed to start Raft: failed to load any existing snapshots"`,
		"port":      `2025-03-09T@.000Z [ERROR] agent: Error starting agent: error="bind: address already in use"`,
		"denied":    `2025-03-09T@.000Z [ERROR] agent: Error starting agent: error="failed to get last log: permission denied"`,
		"page":      `panic: page 7 already freed`,
		"bolt":      "panic: runtime error: index out of range [9] with length 2\n\ngoroutine 1 [running]:\ngo.etcd.io/bbolt.(*Cursor).search(0x1)\n\t/c.go:1 +0x1",
		"bug":       `panic: runtime error: index out of range [9] with length 2`,
		"oom":       `fatal error: runtime: out of memory`,
		"exit":      `exit status 2`,
		"rqlited":   `[rqlited] 2025/03/09 @ rqlited starting, version v10.0.0`,
		"warns":     `2025-03-09T@.000Z [WARN]  raft: clearing log suffix: from=5 to=6`,
		"crc":       `[snapshot-store] 2025/03/09 @ fatal snapshot integrity error, exiting process: CRC32 mismatch for data.db`,
		"store":     `[rqlited] 2025/03/09 @ failed to open store: new log store: invalid database`,
	}
	for history, want := range map[string]bool{
		"start snapshots":                  true,
		"start snapshots exit port":        true,
		"start snapshots start":            false,
		"start snapshots start oom":        false,
		"start port":                       false,
		"start denied":                     false,
		"start bug":                        false,
		"start bolt":                       true,
		"start page follows":               true, // the last line of a dying process
		"start page start campaigns":       true,
		"start page start later campaigns": false,
		"start page start follows":         false,
		"start page start follows page":    true,
		"rqlited warns crc rqlited":        true,
		"rqlited warns crc rqlited warns":  false,
		"rqlited warns rqlited store":      true,
	} {
		log := ""
		minute := 0
		for second, word := range strings.Fields(history) {
			if word == "later" {
				minute += 5
			}
			log += strings.Replace(lines[word], "@", fmt.Sprintf("10:%02d:%02d", minute, second), 1) + "\n"
		}

		death := storyIn(t, log).Servers[0].Death
		if got := death != nil && death.Cause == DamagedFiles; got != want {
			t.Errorf("%s: got %+v, expected %t", history, death, want)
		}
	}
}
