//go:build linux && slow

package products

import (
	"errors"
	"net/url"
	"strconv"
	"strings"
)

// configureRqlite only says who is where. rqlite has no update check and no telemetry.
func configureRqlite(s *server, peers []string) []string {
	const raftPort = ":4002"
	members := []string{s.host + raftPort}
	for _, peer := range peers {
		members = append(members, peer+raftPort)
	}

	return []string{
		"-node-id", s.name, "-http-addr", s.host + ":4001", "-raft-addr", s.host + raftPort,
		"-bootstrap-expect", strconv.Itoa(len(members)), "-join", strings.Join(members, ","), s.dataDir(),
	}
}

type rqliteStatus struct {
	Store struct {
		Raft   struct{ State string }
		Leader struct{ Addr string }
		Nodes  []struct{ Suffrage string }
	}
}

func rqliteRole(s *server) (role, error) {
	var status rqliteStatus
	err := s.call("GET", "status", nil, &status)

	switch {
	case status.Store.Raft.State == "Leader":
		return leader, err
	case status.Store.Leader.Addr != "":
		return follower, err
	}
	return leaderless, err
}

func rqliteVoters(s *server) (count int, err error) {
	var status rqliteStatus
	err = s.call("GET", "status", nil, &status)
	for _, node := range status.Store.Nodes {
		if strings.EqualFold(node.Suffrage, "voter") {
			count++
		}
	}
	return count, err
}

// callSQL returns the first column of the results. rqlite reports most errors with the status 200.
func callSQL(s *server, method, path string, statements any) (column []string, err error) {
	var response struct {
		Error   string
		Results []struct {
			Error  string
			Values [][]string
		}
	}
	if err := s.call(method, path, statements, &response); err != nil {
		return nil, err
	}
	if response.Error != "" || len(response.Results) == 0 {
		return nil, errors.New("no result: " + response.Error)
	}

	for _, result := range response.Results {
		if result.Error != "" {
			return nil, errors.New(result.Error)
		}
		for _, row := range result.Values {
			column = append(column, row[0])
		}
	}
	return column, nil
}

func writeToRqlite(s *server, key string) error {
	statements := [][]string{{"CREATE TABLE IF NOT EXISTS writes (name TEXT)"}, {"INSERT INTO writes VALUES (?)", key}}
	_, err := callSQL(s, "POST", "db/execute?redirect", statements) // without redirect, a deposed leader forwards the write
	return err
}

func rqliteKeys(s *server) ([]string, error) {
	return callSQL(s, "GET", "db/query?level=none&q="+url.QueryEscape("SELECT name FROM writes"), nil)
}

func snapshotRqlite(s *server) error { return s.callWith(patientClient, "POST", "snapshot", nil, nil) }
