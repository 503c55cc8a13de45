// Package products compares raftscope's story of an incident with what was done to real servers of Nomad, Vault, Consul and rqlite.
// It also follows the steps of raftscope recover on them, and compares their data.
//
// Each test starts three servers, causes an incident, and notes the truth: what it did, and who answered and led when. Then
// it runs raftscope open on the logs and data directories. The tests only run on Linux, with the flag -products, and in a
// network namespace that has nothing but loopback. The part products of .ci/long sets that up.
//
// The servers keep their default log levels and raft timeouts. For a recovery, a test kills all servers, follows the steps, and looks
// for each acknowledged write on each server.
//
// The tests skip a product that is not on PATH, and fail if none is. The program of rqlite is rqlited. To test Nomad and Vault:
//
//	micromamba create -p ~/products -c conda-forge nomad vault
//	PATH=~/products/bin:$PATH .ci/long products
//
// To keep the logs, the data directories and the truth of each incident, set RAFTSCOPE_KEEP to the absolute path of a new directory.
// To run one incident, set GOFLAGS=-run=TestIncidents/vault-sealed.
//
// To add a product, add a row to the table in products_test.go. To add an incident, add one in incidents_test.go.
package products
