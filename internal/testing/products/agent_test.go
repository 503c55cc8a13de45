//go:build linux && slow

package products

import (
	"fmt"
	"strings"
)

// Nomad and Consul both call their server an agent, and share much of its API.

const nomadConfig = `
name = %[1]q
data_dir = %[2]q
bind_addr = %[3]q
disable_update_check = true
advertise {
  http = %[3]q
  rpc = %[3]q
  serf = %[3]q
}
server {
  enabled = true
  bootstrap_expect = %[4]d
  server_join {
    retry_join = ["%[5]s"]
    retry_interval = "1s"
  }
}
# Only a client fingerprints the cloud.
client {
  enabled = false
}
consul {
  auto_advertise = false
  server_auto_join = false
  client_auto_join = false
}
`

const consulConfig = `
node_name = %[1]q
data_dir = %[2]q
bind_addr = %[3]q
client_addr = %[3]q
disable_update_check = true
server = true
bootstrap_expect = %[4]d
retry_join = ["%[5]s"]
`

func configureNomad(s *server, peers []string) []string {
	return []string{"agent", "-config", s.writeConfig(configureAgent(nomadConfig, s, peers))}
}

func configureConsul(s *server, peers []string) []string {
	return []string{"agent", "-config-file", s.writeConfig(configureAgent(consulConfig, s, peers))}
}

func configureAgent(format string, s *server, peers []string) string {
	return fmt.Sprintf(format, s.name, s.dataDir(), s.host, len(peers)+1, strings.Join(peers, `", "`))
}

func agentRole(s *server) (role, error) {
	var self struct {
		Stats struct {
			Raft struct {
				State   string
				Applied string `json:"applied_index"`
			}
		}
	}
	err := s.call("GET", "agent/self", nil, &self)

	switch raft := self.Stats.Raft; {
	case raft.State == "Leader":
		return leader, err
	case raft.State == "Follower" && raft.Applied != "0":
		return follower, err
	}
	return leaderless, err
}

func agentVoters(s *server) (int, error) {
	var configuration raftConfiguration
	err := s.call("GET", "operator/raft/configuration", nil, &configuration)
	return configuration.voters(), err
}

func writeToNomad(s *server, key string) error {
	return s.call("PUT", "namespace/"+key, object{"Name": key}, nil)
}

func writeToConsul(s *server, key string) error { return s.call("PUT", "kv/"+key, "value", nil) }

// With "stale", a follower answers by itself.

func nomadKeys(s *server) (keys []string, err error) {
	var namespaces []struct{ Name string }
	err = s.call("GET", "namespaces?stale", nil, &namespaces)
	for _, n := range namespaces {
		keys = append(keys, n.Name)
	}
	return keys, err
}

func consulKeys(s *server) (keys []string, err error) {
	err = s.call("GET", "kv/?keys&stale", nil, &keys)
	return keys, err
}

func snapshotNomad(s *server) error {
	return s.callWith(patientClient, "GET", "operator/snapshot?stale", nil, nil)
}

func snapshotConsul(s *server) error {
	return s.callWith(patientClient, "GET", "snapshot?stale", nil, nil)
}
