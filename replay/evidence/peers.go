package evidence

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"slices"
)

// Peers is a peers.json: the members that a server gets when it recovers (peersjson.go in raft).
type Peers struct {
	Path    string   `json:"path"`
	Members []Member `json:"members"`
}

// ParsePeers parses a peers.json. Before raft protocol 3, it is a list of addresses, which are also the IDs.
func ParsePeers(path string, data []byte) (Peers, error) {
	p := Peers{Path: path}
	var addresses []string
	if json.Unmarshal(data, &addresses) == nil {
		for _, address := range addresses {
			p.Members = append(p.Members, Member{ID: address, Address: address})
		}
	} else if err := json.Unmarshal(data, &p.Members); err != nil {
		return Peers{}, errors.New(`it is not a list like [{"id": "n1", "address": "10.0.0.1:8300"}]`)
	}
	if len(p.Members) > membersMax {
		return Peers{}, fmt.Errorf("it has %d servers, expected at most %d", len(p.Members), membersMax)
	}
	return p, nil
}

// checkPeers returns what is wrong with a peers.json, as ends of sentences. Raft itself accepts
// any ID and any address (configuration.go, checkConfiguration).
func (c *Cluster) checkPeers(p Peers) (problems []string) {
	if (Configuration{Members: p.Members}).Voters() == 0 {
		problems = append(problems, "there is no voter. Raft refuses that.")
	}
	for i, m := range p.Members {
		switch s := c.byID(m.ID); {
		case m.ID == "" || m.Address == "":
			problems = append(problems, fmt.Sprintf("server number %d lacks its id or its address. Raft refuses that.", i+1))
		case slices.ContainsFunc(p.Members[:i], func(other Member) bool { return other.ID == m.ID }):
			problems = append(problems, "the ID "+show(m.ID)+" occurs twice. Raft refuses that.")
		case s == nil:
			problems = append(problems, "the ID "+show(m.ID)+" is not that of any server in these files. Raft accepts it, and counts a member that may not exist.")
		case s.Address != "" && s.Address != m.Address:
			problems = append(problems, fmt.Sprintf("%s is at %s, but it was at %s. Check that it has moved.", c.NameOf(m.ID), show(m.Address), show(s.Address)))
		}
	}
	return append(problems, c.addressProblems(p.Members)...)
}

// addressProblems returns why members cannot reach each other, as ends of sentences.
func (c *Cluster) addressProblems(members []Member) (problems []string) {
	members = members[:min(len(members), membersMax)]
	oneMachine := !slices.ContainsFunc(members, func(m Member) bool { return !isLocal(m.Address) })
	for i, m := range members {
		at := c.NameOf(m.ID) + " is at " + show(m.Address)
		if j := slices.IndexFunc(members[:i], func(other Member) bool { return other.Address == m.Address }); j >= 0 && m.Address != "" {
			problems = append(problems, at+", and so is "+c.NameOf(members[j].ID)+". Raft refuses that.")
		} else if isLocal(m.Address) && !oneMachine {
			problems = append(problems, at+". On another machine, that address leads to the sender itself.")
		}
	}
	return problems
}

// isLocal reports whether an address always means the machine on which it is used.
func isLocal(address string) bool {
	host := hostOf(address)
	ip := net.ParseIP(host)
	return host == "localhost" || ip.IsLoopback() || ip.IsUnspecified()
}
