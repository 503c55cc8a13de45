package serverlog

import (
	"cmp"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// maxServers is how many servers a story can have. Further ones have no name.
const maxServers = 256

// idAddress is an ID in a line, with the address that the line gives it, if any.
type idAddress struct {
	serverRef
	at time.Time      // of the first such line
	by *serverBuilder // that wrote it; nil for a known server
}

// serverDirectory finds servers by their IDs and addresses.
type serverDirectory struct {
	servers []*serverBuilder
	pairs   []idAddress     // by time
	full    bool            // a server did not fit
	known   map[string]bool // all IDs and addresses, once the servers are named
	cloned  map[string]bool // the IDs that several logs have
	named   bool            // so no server can be added
}

// identify finds the IDs and addresses of the servers that have logs, adds the servers that they mention,
// and names them all. It sorts them by name.
func (r *storyReader) identify(logs []*serverBuilder, known []KnownServer) *serverDirectory {
	known = slices.Clone(known)
	for i, k := range known {
		known[i] = KnownServer{k.Name, human.Clean(k.ID), human.Clean(k.Address)}
	}
	d := &serverDirectory{servers: logs, pairs: pairsOf(logs, known)}
	wishes := wishedNames(logs)
	for i, v := range logs {
		for _, k := range known {
			if k.Name != "" && k.Name == wishes[i] && v.ids == nil && v.addresses == nil {
				v.adopt(serverRef{k.ID, k.Address})
			}
		}
	}
	// Each clue is tried for all servers before a weaker one is.
	for _, clue := range []func(*serverBuilder, string) serverRef{
		d.byAddress, d.byName, d.byLeadership, d.byAddress, d.byConnection,
	} {
		for i, v := range logs {
			if v.ids == nil {
				v.adopt(clue(v, wishes[i]))
			}
		}
	}
	d.identifyMembers(logs, wishes, &r.stored)
	for _, v := range logs {
		d.adoptFormerIDs(v)
	}
	d.findClones(logs)
	r.noteAnonymous(d.resolve(logs, wishes, known))
	slices.SortStableFunc(d.servers, func(a, b *serverBuilder) int { return strings.Compare(a.Name, b.Name) })
	return d
}

func (v *serverBuilder) adopt(self serverRef) {
	if self.id != "" {
		v.ids = addNew(v.ids, self.id)
	}
	if self.address != "" {
		v.addresses = addNew(v.addresses, self.address)
	}
}

// pairsOf collects the pairs in all lines.
func pairsOf(logs []*serverBuilder, known []KnownServer) (pairs []idAddress) {
	for _, v := range logs {
		seen := map[serverRef]bool{}
		for _, rec := range v.records {
			rec.eachRef(func(to serverRef) {
				if to.id != "" && !seen[to] && len(seen) < maxServers {
					seen[to] = true
					pairs = append(pairs, idAddress{to, rec.At, v})
				}
			})
		}
	}
	for _, k := range known {
		if k.ID != "" && k.Address != "" {
			pairs = append(pairs, idAddress{serverRef: serverRef{k.ID, k.Address}})
		}
	}
	slices.SortStableFunc(pairs, func(a, b idAddress) int { return a.at.Compare(b.at) })
	return pairs
}

func (r *lineRecord) eachRef(do func(serverRef)) {
	do(r.peer)
	do(r.leader)
	for _, m := range r.Members {
		do(serverRef{m.ID, m.Address})
	}
}

// lookup returns the server that a line of from's refers to at some time. It adds one if there is none.
func (d *serverDirectory) lookup(to serverRef, from *serverBuilder, at time.Time) *serverBuilder {
	if d.named && !d.known[to.id] && !d.known[to.address] {
		d.full = true
		return nil
	}
	if to.id == "" {
		for _, p := range d.pairs { // the last to get this address before the line, or else the first
			if p.address == to.address && (to.id == "" || !p.at.After(at) && p.by == from) {
				to.id = p.id
			}
		}
	}
	if i := slices.IndexFunc(d.pairs, func(p idAddress) bool { return p.id == to.address }); to.id == "" && i >= 0 {
		to = serverRef{to.address, cmp.Or(d.pairs[i].address, to.address)} // some programs give their ID as their address
	}
	var best *serverBuilder
	bestScore := 0
	for _, v := range d.servers {
		score := 0
		if slices.Contains(v.ids, to.id) {
			score += 4
		}
		// Before raft's protocol 3, a server's ID is its address.
		if slices.Contains(v.addresses, to.address) && (score > 0 || v.ids == nil || to.id == "") || slices.Contains(v.addresses, to.id) {
			score += 2
		}
		if score > 0 && v.HasLog() && filepath.Dir(v.Files[0]) == filepath.Dir(from.Files[0]) {
			score++
		}
		if score > bestScore || score == bestScore && score > 0 && (v == from || best != from && best.isCloneOf(v)) {
			best, bestScore = v, score
		}
	}
	if best == nil {
		if len(d.servers) >= maxServers || d.named {
			d.full = true
			return nil
		}
		best = &serverBuilder{}
		d.servers = append(d.servers, best)
	}
	if !d.named && !best.HasLog() && len(best.addresses) < maxLogs {
		best.adopt(to)
	}
	return best
}

// serverNamer finds the servers that the lines of one log mention. It must get the lines by time.
type serverNamer struct {
	*serverDirectory
	from    *serverBuilder
	holders map[string]*serverBuilder // of the addresses and of cloned IDs, which can change hands
}

func (d *serverDirectory) namer(from *serverBuilder) serverNamer {
	return serverNamer{d, from, map[string]*serverBuilder{}}
}

// maxMentions is how many results of lookup are remembered for a log.
const maxMentions = 4096

// nameOf returns "" if the server is unknown, or has no name yet.
func (n serverNamer) nameOf(to serverRef, at time.Time) string {
	if to == (serverRef{}) {
		return ""
	}
	var of *serverBuilder
	ok := false
	if to.id == "" {
		of, ok = n.holders[to.address]
	} else if to.address == "" && n.cloned[to.id] && !slices.Contains(n.from.ids, to.id) {
		of, ok = n.holders[to.id]
	}
	if !ok {
		of, ok = n.from.mentions[to]
	}
	if !ok {
		if of = n.lookup(to, n.from, at); len(n.from.mentions) < maxMentions {
			n.from.mentions[to] = of
		}
	}
	if to.id != "" && to.address != "" {
		if len(n.holders) >= maxMentions {
			clear(n.holders)
		}
		n.holders[to.address] = of
		if n.cloned[to.id] {
			n.holders[to.id] = of
		}
	}
	// Another server can have the same wildcard address as this one.
	if of == nil || to.id == "" && slices.Contains(n.from.addresses, to.address) && isWildcard(to.address) {
		return ""
	}
	return of.Name
}

// name writes the names into an event.
func (n serverNamer) name(rec *lineRecord) {
	rec.Server, rec.Address = n.from.Name, rec.peer.address
	rec.Peer, rec.Leader = n.nameOf(rec.peer, rec.At), n.nameOf(rec.leader, rec.At)
	for i, m := range rec.Members {
		rec.Members[i].Name = n.nameOf(serverRef{m.ID, m.Address}, rec.At)
	}
}

// resolve names all servers, and writes the names into the events. It returns the servers whose logs
// tell neither ID nor address.
func (d *serverDirectory) resolve(logs []*serverBuilder, wishes []string, known []KnownServer) (anonymous []string) {
	nameAll := func() {
		for _, v := range logs {
			n := d.namer(v)
			for _, rec := range v.records {
				n.name(rec)
			}
		}
	}
	for _, v := range logs {
		v.mentions = map[serverRef]*serverBuilder{}
	}
	nameAll() // adds the servers without logs
	for _, v := range d.servers {
		d.complete(v)
	}
	giveNames(d.servers, wishes, known)
	d.close()
	nameAll()
	for _, v := range logs {
		if v.ID == "" && v.Address == "" && v.ranRaft() {
			anonymous = append(anonymous, v.Name)
		}
	}
	return anonymous
}

// close ends the adding of servers.
func (d *serverDirectory) close() {
	d.named, d.known = true, map[string]bool{}
	for _, p := range d.pairs {
		d.known[p.id], d.known[p.address] = true, true
	}
	for _, v := range d.servers {
		for _, word := range slices.Concat(v.ids, v.addresses) {
			d.known[word] = true
		}
	}
	delete(d.known, "")
}

// complete sets a server's newest ID and address.
func (d *serverDirectory) complete(v *serverBuilder) {
	if n := len(v.ids); n > 0 {
		v.ID = v.ids[n-1]
	}
	if n := len(v.addresses); n > 0 {
		v.Address = v.addresses[n-1]
		return
	}
	for _, p := range d.pairs {
		if p.id == v.ID && p.address != "" {
			v.Address = p.address
		}
	}
}

func (r *storyReader) noteAnonymous(names []string) {
	if slices.Sort(names); names != nil {
		r.note("raftscope has found no ID or address for %s. Where other servers mention %s, a second name appears.",
			list(names), human.Pick(len(names), "it", "one of them"))
	}
}

func hostOf(address string) string {
	if host, _, err := net.SplitHostPort(address); err == nil {
		return host
	}
	return address
}

// shortHost returns vault-0 for vault-0.internal:8201, and nothing for an IP address.
func shortHost(address string) string {
	host := hostOf(address)
	if net.ParseIP(host) != nil || host == "localhost" {
		return ""
	}
	short, _, _ := strings.Cut(host, ".")
	return short
}
