package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// lives has a start and an orderly stop of each program, as it prints them. RAFT stands for raft's first line.
var lives = map[string]struct{ log, kinds, id, address string }{
	"consul": {`==> Starting Consul agent...
           Node ID: '5b1e0c52-7a40-4d11-9c3e-0f6a2d8b7e19'
      Cluster Addr: 192.0.2.1 (LAN: 8301, WAN: 8302)
2025-03-09T10:00:01.000Z [INFO]  agent.server.RAFT
2025-03-09T10:00:30.000Z [INFO]  agent: Caught: signal=hangup
2025-03-09T10:01:00.000Z [INFO]  agent: Caught: signal=terminated
2025-03-09T10:01:00.100Z [INFO]  agent.server: shutting down server`,
		"launched advertised started shutting-down shut-down", "5b1e0c52-7a40-4d11-9c3e-0f6a2d8b7e19", ""},

	"nomad": {`==> Starting Nomad agent...
       Advertise Addrs: HTTP: 192.0.2.1:4646; RPC: 192.0.2.1:4647; Serf: 192.0.2.1:4648
            Bind Addrs: HTTP: [0.0.0.0:4646]; RPC: 0.0.0.0:4647; Serf: 0.0.0.0:4648
    2025-03-09T10:00:01.000Z [INFO]  nomad.RAFT
==> Caught signal: hangup
==> Caught signal: interrupt
    2025-03-09T10:01:00.000Z [INFO]  agent: requesting shutdown
    2025-03-09T10:01:00.100Z [INFO]  nomad: shutting down server`,
		"launched advertised started shutting-down shut-down", "", "192.0.2.1:4647"},

	"vault": {`==> Vault server configuration:
         Cluster Address: https://[2001:db8::1]:8201
==> Vault server started! Log data will stream in below:
2025-03-09T10:00:01.000Z [INFO]  proxy environment: http_proxy="" https_proxy="" no_proxy=""
2025-03-09T10:00:01.000Z [INFO]  storage.RAFT
2025-03-09T10:00:01.000Z [INFO]  core: vault is unsealed
2025-03-09T10:00:30.000Z [INFO]  plugin: vault is sealed
==> Vault shutdown triggered
2025-03-09T10:01:00.000Z [INFO]  core: marked as sealed
2025-03-09T10:01:00.100Z [INFO]  core: vault is sealed`,
		"launched advertised launched launched started unsealed shutting-down sealing sealed", "", "[2001:db8::1]:8201"},

	"bao": {`==> OpenBao server configuration:
         Cluster Address: https://bao-0.internal:8201
==> OpenBao server started!
2025-03-09T10:00:01.000Z [INFO]  storage.RAFT
2025-03-09T10:00:01.000Z [INFO]  core: vault is unsealed
==> OpenBao shutdown triggered
2025-03-09T10:01:00.000Z [INFO]  core: marked as sealed`,
		"launched advertised launched started unsealed shutting-down sealing", "", "bao-0.internal:8201"},

	"rqlited": {`[rqlited] 2025/03/09 10:00:01 rqlited starting, version v8.0.0, SQLite 3.44.0
[store] 2025/03/09 10:00:01 opening store with node ID db1, listening on 192.0.2.1:4002
2025-03-09T10:00:01.000Z [INFO]  RAFT
[rqlited] 2025/03/09 10:01:00 received signal "terminated"
[rqlited] 2025/03/09 10:01:01 rqlite server stopped`,
		"launched advertised started shutting-down shut-down", "db1", "192.0.2.1:4002"},
}

// TestLifecycleLines reads each program's lines bare, and as collectors wrap them.
func TestLifecycleLines(t *testing.T) {
	wrappers := map[string]func(program, line string) string{
		"bare":    func(_, line string) string { return line },
		"compose": func(_, line string) string { return "db-1  | " + line },
		"kubectl": func(program, line string) string { return "[pod/db-1/" + program + "] " + line },
		"crlf":    func(_, line string) string { return line + "\r" },
	}
	for program, life := range lives {
		for name, wrap := range wrappers {
			t.Run(program+", "+name, func(t *testing.T) {
				log := ""
				for line := range strings.SplitSeq(strings.ReplaceAll(life.log, "RAFT", "raft: initial configuration: index=0 servers=[]"), "\n") {
					log += wrap(program, line) + "\n"
				}
				s := storyIn(t, log)

				var kinds []string
				for _, e := range s.Events {
					kinds = append(kinds, string(e.Kind))
				}
				if got := strings.Join(kinds, " "); got != life.kinds {
					t.Errorf("got %s, expected %s", got, life.kinds)
				}
				if v := s.Servers[0]; len(s.Servers) != 1 || v.ID != life.id || v.OwnAddress != life.address {
					t.Errorf("got %+v", s.Servers)
				}

				changes := s.Chronology.Events
				start, stop := changes[0], changes[len(changes)-1]
				if start.Kind != ChangeStart || stop.Kind != ChangeStop || s.timeText(start.At)+s.timeText(stop.At) != "10:00:01.00010:01:00.000" {
					t.Errorf("got\n%s", s.ChronologyText(100, true))
				}
			})
		}
	}
}

func TestEachOpeningHasAWord(t *testing.T) {
	for _, w := range lifecycleWordings {
		if !hasAny(strings.ToLower(w.opening+w.rest.String()), lifecycleWords) {
			t.Errorf("no line that begins with %q is parsed", w.opening)
		}
	}
}

func TestLifecycleOfOtherPrograms(t *testing.T) {
	const server = "Mar  9 10:00:01 db1 nomad[7]: 2025-03-09T10:00:01.000Z [INFO]  nomad.raft: initial configuration: index=0 servers=[]\n"
	const neighbor = "Mar  9 10:00:05 db1 consul[8]: 2025-03-09T10:00:05.000Z [INFO]  agent: Caught: signal=terminated\n"
	const client = "==> Starting Nomad agent...\n2025-03-09T10:00:02.000Z [INFO]  client: started client\n==> Caught signal: terminated\n"

	s, err := readFiles(t, Options{}, "syslog", server+neighbor, "client.log", client)
	if err != nil || len(s.Events) != 1 || len(s.Servers) != 1 || s.Files[1].Used() {
		t.Errorf("got %v and\n%s", err, textOf(t, s))
	}
	if _, err := readFiles(t, Options{}, "client.log", client); err == nil {
		t.Error("the log of a client is taken for a server's")
	}
}

// In JSON, raft logs its own address as {}. The application's line says which of the members wrote a log.
func TestAdvertisedAddressNamesALog(t *testing.T) {
	const line = `{"@level":"info","@message":%q,"@module":%q,"@timestamp":"2025-03-09T10:00:01.000Z"%s}` + "\n"
	const members = `,"index":1,"servers":"[{Suffrage:Voter ID:7f3a ID Address:192.0.2.1:4647} {Suffrage:Voter ID:91bc Address:192.0.2.2:4647}]"`
	log := func(host string) string {
		return fmt.Sprintf(line, "initial configuration", "nomad.raft", strings.Replace(members, " ID ", " ", 1)) +
			fmt.Sprintf(line, "entering follower state", "nomad.raft", `,"follower":{}`) +
			fmt.Sprintf(line, "   Advertise Addrs: HTTP: "+host+":4646; RPC: "+host+":4647; Serf: "+host+":4648", "agent", "")
	}

	s, err := readFiles(t, Options{}, "east.log", log("192.0.2.2"), "west.log", log("192.0.2.1"))
	if err != nil || len(s.Servers) != 2 || s.Server("east").ID != "91bc" || s.Server("west").ID != "7f3a" {
		t.Errorf("got %v and\n%s", err, textOf(t, s))
	}
}

func TestServerInALastColumn(t *testing.T) {
	for _, cell := range []string{"db%d", "db%d(rack-a)", "db%d [eu]", "db%d:8300", "db (zone %d)"} {
		log := ""
		for i := range 9 {
			log += fmt.Sprintf("2025-03-09T10:00:0%d.000Z [INFO]  raft: entering candidate state: node=\"Node at h%d:1 [Candidate]\" term=%d\t", i, i%3, i+2)
			log += fmt.Sprintf(cell, i%3) + "\n"
			log += fmt.Sprintf("2025-03-09T10:00:0%d.500Z [WARN]  raft: Election timeout reached, restarting election\t", i) + fmt.Sprintf(cell, i%3) + "\n"
		}
		if s := storyIn(t, log); len(s.Servers) != 3 || s.Files[0].Unread != nil {
			t.Errorf("%s: got\n%s", cell, textOf(t, s))
		}
	}
}

// Wherever a terminal wraps an address, the part before the break names no server.
func TestWrappedAddress(t *testing.T) {
	const address = "192.0.2.12:7000"
	const line = "2025-03-09T10:00:01.000Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader="
	for cut := 1; cut < len(address); cut++ {
		logs := []string{`level=info msg="` + line + address[:cut] + "\n" + address[cut:] + "\"\n"}
		if part := address[:cut]; strings.Contains(part, ".") && (cut < len("192.0.2.1") || strings.HasSuffix(part, ":")) {
			logs = append(logs, line+part+"\n"+address[cut:]+"\n")
		}

		for _, log := range logs {
			s := storyIn(t, log)
			if len(s.Servers) != 1 || !slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.Topic == TopicUnread }) {
				t.Errorf("%q: got\n%s", log, textOf(t, s))
			}
		}
	}
}

// Nomad prints a failed start without a time, and then logs it again after a shutdown that nobody has asked for.
func TestFailedStartIsNoStop(t *testing.T) {
	const attempt = `==> Starting Nomad agent...
==> Error starting agent: server setup failed: Failed to start Raft: invalid database
    2025-03-09T10:0N:00.000Z [INFO]  nomad: shutting down server
    2025-03-09T10:0N:00.000Z [ERROR] agent: error starting agent: error="server setup failed: Failed to start Raft: invalid database"
`
	s := storyIn(t, follows+strings.ReplaceAll(attempt, "0N", "01")+strings.ReplaceAll(attempt, "0N", "02"))
	checkFirst(t, s, "a failed to start raft twice: invalid database.", "")
	if s.Findings[1].Topic == TopicFailedStart || slices.ContainsFunc(s.Chronology.Events, func(c Change) bool { return c.Kind == ChangeStop }) {
		t.Errorf("got\n%s", textOf(t, s))
	}
}
