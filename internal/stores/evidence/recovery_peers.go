package evidence

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftscope/internal/base/plaintext"
)

// Peers is a peers.json: the members that a server gets when it recovers (peersjson.go in raft).
type Peers struct {
	Path    string   `json:"path"`
	Members []Member `json:"members"`
	HasBOM  bool     `json:"-"`

	onlyAddresses bool // the format before raft protocol 3, in which addresses are also the IDs
	hasRest       bool // there is more after the list
}

// ParsePeers parses a peers.json in either format. Apart from a BOM, it accepts what raft's decoder accepts, so it must not tidy.
func ParsePeers(path string, saved []byte) (Peers, error) {
	data := plaintext.Decode(saved)
	var list json.RawMessage
	decoder := json.NewDecoder(bytes.NewReader(data))
	if err := decoder.Decode(&list); err != nil {
		return Peers{}, syntaxError(data, err)
	}
	p := Peers{Path: path, hasRest: len(bytes.TrimSpace(data[decoder.InputOffset():])) > 0}
	p.HasBOM = saved[0] >= utf8.RuneSelf // JSON begins with ASCII
	var addresses []string
	if json.Unmarshal(list, &addresses) == nil {
		for _, address := range addresses {
			p.Members, p.onlyAddresses = append(p.Members, Member{ID: address, Address: address}), true
		}
	} else if err := json.Unmarshal(list, &p.Members); err != nil {
		return Peers{}, errors.New(`it is not a list like [{"id": "n1", "address": "10.0.0.1:8300", "non_voter": false}]`)
	}
	if len(p.Members) > membersMax {
		return Peers{}, fmt.Errorf("it has %d servers, expected at most %d", len(p.Members), membersMax)
	}
	return p, nil
}

// syntaxError says why data is not JSON, and where.
func syntaxError(data []byte, err error) error {
	switch flaw := plaintext.Check(data); {
	case flaw != nil:
		return fmt.Errorf("line %d: %w", flaw.Line, flaw)
	case err == io.EOF:
		return errors.New("it is empty")
	case err == io.ErrUnexpectedEOF:
		return errors.New("it ends before its closing bracket. Raft refuses that")
	}
	// Unlike a Decoder, Unmarshal reports an offset after the mistake: after its character.
	syntax, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(data, new(any)))
	if !ok {
		return err
	}
	at := min(max(int(syntax.Offset)-1, 0), len(data)-1)
	for at > 0 && !utf8.RuneStart(data[at]) {
		at--
	}
	line := func(before []byte) int { return bytes.Count(before, []byte("\n")) + 1 }
	if before := bytes.TrimRight(data[:at], " \t\r\n"); bytes.HasSuffix(before, []byte(",")) && (data[at] == ']' || data[at] == '}') {
		return fmt.Errorf("line %d has a comma before the closing %c. Raft refuses that", line(before), data[at])
	}
	r, _ := utf8.DecodeRune(data[at:])
	return fmt.Errorf("line %d is not JSON at %+q%s. Raft refuses that", line(data[:at]), r, aboutRune(r))
}

// aboutRune names a character that editors and people put into JSON, after a comma. It returns "" for others.
func aboutRune(r rune) string {
	switch {
	case plaintext.IsSmartQuote(r):
		return ", a smart quote"
	case r == '\'':
		return ", a single quote"
	case plaintext.Plain(r) != r:
		return ", an unusual space or an invisible character"
	case r == '/', r == '#':
		return ", a comment"
	}
	return ""
}

// peersProblem is something that is wrong with a peers.json.
type peersProblem struct {
	text     string // sentences
	severity problemSeverity
}

type problemSeverity uint8

const (
	unusual  problemSeverity = iota // the recovery can be what the operator wants
	doubtful                        // the recovery may not be the one that is predicted
	fatal                           // it is not
)

// peersProblems returns what is wrong with the files that could be parsed.
func (c *Cluster) peersProblems() (all []peersProblem) {
	for _, p := range c.Peers {
		for _, problem := range c.checkPeers(p) {
			all = append(all, peersProblem{"In " + cleanText(p.Path) + ", " + problem.text, problem.severity})
		}
	}
	return all
}

// checkPeers returns what is wrong with a peers.json, as ends of sentences. Raft itself accepts
// any ID and any address (configuration.go, checkConfiguration).
func (c *Cluster) checkPeers(p Peers) (problems []peersProblem) {
	add := func(s problemSeverity, format string, args ...any) {
		problems = append(problems, peersProblem{fmt.Sprintf(format, args...), s})
	}
	if p.HasBOM {
		add(doubtful, "there is a byte order mark (BOM). Raft refuses that, so save it as UTF-8 without one.")
	}
	if p.onlyAddresses {
		const text = "the servers are only addresses. Raft needs protocol 2 for that, so today's Consul, Nomad, Vault and rqlite refuse it."
		if slices.ContainsFunc(p.Members, func(m Member) bool { return c.byID(m.ID) == nil }) {
			add(fatal, text+" Give each server its id and its address.")
			return problems
		}
		add(doubtful, text)
	}
	if p.hasRest {
		add(doubtful, "there is more after the list. Raft ignores that.")
	}
	if (Configuration{Members: p.Members}).Voters() == 0 {
		add(fatal, "there is no voter. Raft refuses that.")
	}
	for i, m := range p.Members {
		switch s := c.byID(m.ID); {
		case m.ID == "" || m.Address == "":
			add(fatal, "server number %d lacks its id or its address. Raft refuses that.", i+1)
		case hasID(p.Members[:i], m.ID):
			add(fatal, "the ID %s occurs twice. Raft refuses that.", cleanText(m.ID))
		case strings.ContainsRune(m.ID+m.Address, utf8.RuneError):
			add(fatal, "server number %d has bytes that are not UTF-8, and raft replaces them. Save the file as UTF-8.", i+1)
		case s == nil && c.byID(strings.TrimSpace(plaintext.TidyString(m.ID))) != nil:
			add(fatal, "the ID %s has a space, an invisible character or a separate accent. Raft takes it for another server.", cleanText(strconv.QuoteToASCII(m.ID)))
		case s == nil:
			add(fatal, "the ID %s is not that of any server in these files. Raft accepts it, and counts a member that may not exist.", cleanText(m.ID))
		case s.Address != m.Address && strings.ContainsFunc(m.Address, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }):
			add(fatal, "the address of %s is %s, with a space or an invisible character.", c.NameOf(m.ID), cleanText(strconv.Quote(m.Address)))
		case !s.isAt(m.Address):
			add(doubtful, "%s is at %s, but it calls itself %s. The others cannot reach it, unless you move it back.",
				s.Name, cleanText(m.Address), cleanText(s.ownAddress))
		case s.Address != "" && s.Address != m.Address && s.ownAddress == "":
			add(unusual, "%s is at %s, but it was at %s. Check that it has moved.", c.NameOf(m.ID), cleanText(m.Address), cleanText(s.Address))
		}
	}
	return append(problems, c.addressProblems(p.Members)...)
}

// differentPeers returns a sentence for each peers.json that is unlike the first.
func (c *Cluster) differentPeers() (all []string) {
	for _, p := range c.Peers {
		if first := c.Peers[0]; !sameMembers(first.Members, p.Members) {
			all = append(all, cleanText(p.Path)+" differs from "+cleanText(first.Path)+".")
		}
	}
	return all
}

const sameList = "All servers need the same list. Otherwise they can form separate clusters."

// listed returns the voters of the peers.json. It fails unless a recovery with that file can be predicted.
func (c *Cluster) listed() (kept ServerGroup, err error) {
	refuse := func(why string) (ServerGroup, error) {
		return nil, errors.New(why + " Fix the file, or choose the servers to keep")
	}
	if len(c.badPeers) > 0 {
		return refuse(c.badPeers[0].sentence())
	}
	for _, problem := range c.peersProblems() {
		if problem.severity == fatal {
			return refuse(problem.text)
		}
	}
	if different := c.differentPeers(); len(different) > 0 {
		return refuse(different[0] + " " + sameList)
	}
	p := c.Peers[0]
	for _, m := range p.Members {
		switch s, lists := c.byID(m.ID), cleanText(p.Path)+" lists "+c.NameOf(m.ID); {
		case m.Nonvoter:
		case s.Store == nil:
			return refuse(lists + ", whose files are not here.")
		case s.Assumed && len(p.Members) < len(c.Configuration.Members):
			return nil, errors.New(lists + ", but nothing says which files are its own. To say who is who, add --as ID=PATH")
		case s.refusal() != "":
			return refuse(lists + ", but " + s.refusal() + ".")
		default:
			kept = append(kept, s)
		}
	}
	return c.sorted(kept), nil
}

// otherPeers says how the peers.json differs from the servers that are kept, or returns "".
func (c *Cluster) otherPeers(kept ServerGroup) string {
	if len(c.Peers) == 0 || len(c.Peers[0].Members) == 0 {
		return ""
	}
	p := c.Peers[0]
	listed := Configuration{Members: p.Members}
	if len(p.Members) == len(kept) && !slices.ContainsFunc(kept, func(s *Server) bool { return !listed.isVoter(s.ID) }) {
		return ""
	}
	return cleanText(p.Path) + " lists " + c.Members(listed) + ", but this prediction is for " + list(kept) + "."
}

// addressProblems returns why members cannot reach each other, as ends of sentences.
func (c *Cluster) addressProblems(members []Member) (problems []peersProblem) {
	members = members[:min(len(members), membersMax)]
	oneMachine := !slices.ContainsFunc(members, func(m Member) bool { return !isLocal(m.Address) })
	for i, m := range members {
		at := c.NameOf(m.ID) + " is at " + cleanText(m.Address)
		if j := slices.IndexFunc(members[:i], func(other Member) bool { return other.Address == m.Address }); j >= 0 && m.Address != "" {
			problems = append(problems, peersProblem{at + ", and so is " + c.NameOf(members[j].ID) + ". Raft refuses that.", fatal})
		} else if isLocal(m.Address) && !oneMachine {
			problems = append(problems, peersProblem{at + ". On another computer, that address leads to the sender itself.", unusual})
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
