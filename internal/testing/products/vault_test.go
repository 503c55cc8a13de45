//go:build linux && slow

package products

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"syscall"

	"go.etcd.io/bbolt"
)

const vaultConfig = `
disable_mlock = true
api_addr = "http://%[3]s:8200"
cluster_addr = "https://%[3]s:8201"
listener "tcp" {
  address = "%[3]s:8200"
  tls_disable = true
}
storage "raft" {
  node_id = %[1]q
  path = %[2]q
  # By default, a new server can wait 10 s longer for its vote.
  autopilot_reconcile_interval = "3s"
%[4]s}
`

func configureVault(s *server, peers []string) []string {
	var joins strings.Builder
	for _, peer := range peers {
		fmt.Fprintf(&joins, "  retry_join {\n    leader_api_addr = \"http://%s:8200\"\n  }\n", peer)
	}
	return []string{"server", "-config", s.writeConfig(fmt.Sprintf(vaultConfig, s.name, s.dataDir(), s.host, joins.String()))}
}

func initializeVault(s *server) error {
	var secrets struct {
		Keys  []string
		Token string `json:"root_token"`
	}
	err := s.callWith(patientClient, "PUT", "sys/init", object{"secret_shares": 1, "secret_threshold": 1}, &secrets)
	if err != nil {
		return err
	}
	s.cluster.unsealKey = secrets.Keys[0]
	s.cluster.token = secrets.Token
	return nil
}

// unsealVault fails until the server is unsealed. A new server first has to join.
func unsealVault(s *server) error {
	var status struct{ Initialized, Sealed bool }
	if err := s.call("GET", "sys/seal-status", nil, &status); err != nil || !status.Sealed {
		return err
	}
	// Vault would log an error for a key that comes before it has found the leader.
	if !status.Initialized {
		return errors.New("it has not found the leader")
	}

	if err := s.callWith(patientClient, "PUT", "sys/unseal", object{"key": s.cluster.unsealKey}, &status); err != nil {
		return err
	}
	if status.Sealed {
		return errors.New("it is still sealed")
	}
	return nil
}

// vaultRole fails while the server is sealed.
func vaultRole(s *server) (role, error) {
	var active struct {
		IsSelf  bool   `json:"is_self"`
		Address string `json:"leader_address"`
	}
	err := s.call("GET", "sys/leader", nil, &active)

	switch {
	case active.IsSelf:
		return leader, err
	case active.Address != "":
		return follower, err
	}
	return leaderless, err
}

func vaultVoters(s *server) (int, error) {
	var response struct {
		Data struct{ Config raftConfiguration }
	}
	err := s.call("GET", "sys/storage/raft/configuration", nil, &response)
	return response.Data.Config.voters(), err
}

func writeToVault(s *server, key string) error {
	return s.call("PUT", "cubbyhole/"+key, object{"key": "value"}, nil)
}

// vaultKeys reads a copy of the server's database, because a standby forwards all requests. Only the values are encrypted.
func vaultKeys(s *server) (keys []string, err error) {
	c := s.cluster
	c.must(s.process.Signal(syscall.SIGSTOP))
	data, err := os.ReadFile(filepath.Join(s.dataDir(), "vault.db"))
	c.must(s.process.Signal(syscall.SIGCONT))
	if err != nil {
		return nil, err
	}

	copied := filepath.Join(c.home, "vault.db")
	c.must(os.WriteFile(copied, data, 0o600))
	db, err := bbolt.Open(copied, 0o600, &bbolt.Options{ReadOnly: true})
	if err != nil {
		return nil, err
	}
	defer db.Close()

	err = db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("data")).ForEach(func(key, _ []byte) error {
			keys = append(keys, path.Base(string(key)))
			return nil
		})
	})
	return keys, err
}
