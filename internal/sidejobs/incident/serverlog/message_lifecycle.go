package serverlog

import (
	"cmp"
	"net"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// lifecycleWording is a line in which a server says that it starts or stops, who it is, or who leads. Raft itself logs nothing when it stops.
type lifecycleWording struct {
	app     string // as appOf names it; empty if several say this
	kind    Kind
	reason  Reason
	opening string
	rest    *regexp.Regexp // what must follow. It can have the groups "address" and "id"
	loggers []string       // if other programs use the same words

	isBuffered bool // the program holds it back until its start has succeeded or failed
}

func (w lifecycleWording) buffered() lifecycleWording {
	w.isBuffered = true
	return w
}

func (w lifecycleWording) from(loggers ...string) lifecycleWording {
	w.loggers = loggers
	return w
}

func announces(app string, kind Kind, reason Reason, opening, rest string) lifecycleWording {
	return lifecycleWording{app: app, kind: kind, reason: reason, opening: opening, rest: regexp.MustCompile("^" + rest)}
}

// lifecycleWordings has the file that logs each line, in the source of its program. OpenBao's loggers are those of Vault.
var lifecycleWordings = []lifecycleWording{
	// Consul: command/agent/agent.go
	announces("consul", Launched, "", "Starting Consul agent", ``),
	announces("consul", Advertised, "", "Node ID: ", `'(?P<id>[0-9a-f-]{36})'`),
	announces("consul", ShuttingDown, "", "Caught: signal=", `(?:terminated|interrupt)`),

	// Nomad: command/agent/command.go. Its "Node Id" is the client's, and not the one that raft uses.
	announces("nomad", Launched, "", "Starting Nomad agent", ``),
	announces("nomad", Advertised, "", "Advertise Addrs: ", `.*RPC: (?P<address>[^;\s]+)`),

	// Both: Consul's command before 1.7 and Nomad's command, then agent/consul/server.go and nomad/server.go
	announces("", ShuttingDown, "", "Caught signal: ", ` ?(?:terminated|interrupt)`),
	announces("", ShutDown, "", "shutting down server", `$`).from("agent.server", "consul", "nomad"),

	// Vault and OpenBao: command/server.go. Only "proxy environment" has a time, and is in a log_file.
	announces("vault", Launched, AwaitsUnseal, "Vault server configuration:", ``),
	announces("vault", Launched, AwaitsUnseal, "OpenBao server configuration:", ``),
	announces("vault", Launched, AwaitsUnseal, "Vault server started!", ``),
	announces("vault", Launched, AwaitsUnseal, "OpenBao server started!", ``),
	announces("vault", Launched, AwaitsUnseal, "proxy environment", `(?:$|: http_proxy=)`).buffered(),
	announces("vault", Advertised, "", "Cluster Address: ", `https://(?P<address>[^/\s]+)`),
	announces("vault", ShuttingDown, "", "Vault shutdown triggered", ``),
	announces("vault", ShuttingDown, "", "OpenBao shutdown triggered", ``),

	// Vault and OpenBao: vault/core.go
	announces("vault", Sealing, "", "marked as sealed", `$`).from("core"),
	announces("vault", Sealed, "", "vault is sealed", `$`).from("core"),
	announces("vault", Unsealed, "", "vault is unsealed", `$`).from("core"),

	// rqlite: cmd/rqlited/main.go and signals.go, and store/store.go. It cannot be sealed.
	announces("rqlite", Launched, "", "rqlited starting, version", ``),
	announces("rqlite", Advertised, "", "opening store with node ID ", `(?P<id>[^,\s]+)(?:, listening on (?P<address>\S+))?`),
	announces("rqlite", Advertised, HasEntries, "first log applied since node ", `(?P<id>\S+) started`),
	announces("rqlite", ShuttingDown, "", "received signal ", `\\?"(?:terminated|interrupt)`),
	announces("rqlite", ShutDown, "", "rqlite server stopped", ``),

	// rqlite: store/store.go and store/transport.go. Older versions log no addresses here.
	announces("rqlite", NowLeads, "", "this node (ID=", `(?P<id>[^,\s]+?)(?:, addr=(?P<address>\S+))?\) is now Leader`),
	announces("rqlite", NowFollows, "", "node ", `(?P<id>\S+)(?: at (?P<address>\S+))? is now Leader`),
	announces("rqlite", KnowsNoLeader, "", "Leader is now unknown", ``),
	announces("rqlite", HandsOver, "", "stepping down from leadership, transferring to ", ``),
	announces("rqlite", LoadedBackup, "", "node loaded in ", `\S+ \(\d+ bytes\)`),
	announces("rqlite", TakesOver, "", "TimeoutNowRequest received on this node", ``),

	// SeaweedFS: weed/command/master.go and weed/server/raft_hashicorp.go. Raft uses the port of gRPC.
	announces("weed", Advertised, "", "current: ", `(?P<id>\S+:\d+) peers:`),
	announces("weed", Advertised, "", "Start Seaweed Master ", `.* grpc server at (?:0\.0\.0\.0:|(?P<address>\S+))`),
	announces("weed", Launched, "", "Start Seaweed Master ", `.* at `),
	announces("weed", NowLeads, "", "is leader true change event", `(?:: .*=> (?P<id>\S+:\d+))?`),
	announces("weed", NoLongerLeads, "", "is leader false change event", `(?:: (?P<id>\S+:\d+)\S* =>)?`),
}

// lifecycleWords make a line worth parsing. Each wording has one. The search goes by their ends, so those are rare in other lines.
var lifecycleWords = []string{
	"starting", "node id", "caught", "advertise addrs", "shutting", "configuration:", "started!", "proxy env", "cluster address: ",
	"shutdown trigg", "sealed", "received signal", "server stopp", "first log appl",
	"is now lead", "is now unk", "transferring to", "timeoutnowreq", "current: ", "seaweed master", "change event", "node loaded",
}

func isLifecycle(k Kind) bool {
	switch k {
	case Launched, Advertised, ShuttingDown, ShutDown, Sealing, Sealed, Unsealed, LoadedBackup:
		return true
	}
	return isLeaderNews(k)
}

func isLeaderNews(k Kind) bool {
	switch k {
	case NowLeads, NoLongerLeads, NowFollows, KnowsNoLeader, HandsOver, TakesOver:
		return true
	}
	return false
}

// isForeign reports whether another part of the process or its host writes the lines of a kind, and not raft.
func isForeign(k Kind) bool { return isAlarm(k) || isLifecycle(k) }

func lifecycleOpenings() (all []string) {
	for _, w := range lifecycleWordings {
		all = append(all, w.opening)
	}
	return all
}

// lifecycleWordingOf returns the row of a message with the groups of its pattern, or nil.
func lifecycleWordingOf(text string) (*lifecycleWording, []string) {
	for i := range lifecycleWordings {
		w := &lifecycleWordings[i]
		rest, ok := strings.CutPrefix(text, w.opening)
		if !ok {
			continue
		}
		if groups := w.rest.FindStringSubmatch(rest); groups != nil {
			return w, groups
		}
	}
	return nil, nil
}

// parseLifecycle gives a Kind to a line that is not raft's. It reports whether the line is about the server's lifecycle.
func parseLifecycle(logger []byte, r *lineRecord) bool {
	w, groups := lifecycleWordingOf(r.Line.Text)
	if w == nil || w.loggers != nil && !slices.Contains(w.loggers, string(logger)) {
		return false
	}

	r.Kind = w.kind
	r.Reason = w.reason

	named := &r.advertised
	if w.kind == NowFollows {
		named = &r.leader
	}
	if i := w.rest.SubexpIndex("id"); i > 0 {
		named.id = groups[i]
	}
	if i := w.rest.SubexpIndex("address"); i > 0 && hasPort(groups[i]) {
		named.address = groups[i]
	}
	return true
}

func hasPort(address string) bool {
	_, port, err := net.SplitHostPort(address)
	return err == nil && port != "" && !strings.Contains(port, ".") // SeaweedFS joins two ports like that
}

// bannerLinesMax is how many lines a banner can have. Vault's has about 20.
const bannerLinesMax = 64

// readLifecycle keeps a lifecycle line. A banner has no times, and belongs to the lines that follow it, because those before it
// can be days older. So such a line waits for the next time.
func (r *storyReader) readLifecycle(f *logFile, l *envelope.Line, rec *lineRecord) {
	if l.Time.Form == envelope.NoTime {
		f.banner = append(f.banner, newSampled(l, rec))
	} else {
		r.admit(f, l, rec)
	}
}

// dateBanner keeps the lines that wait for a time, if a line has one or comes too late for them.
func (r *storyReader) dateBanner(f *logFile, l *envelope.Line) {
	if f.banner == nil {
		return
	}
	if l.Time.Form != envelope.NoTime || l.Number-f.banner[0].rec.Line.Number > bannerLinesMax {
		r.admitBanner(f, l.Time)
	}
}

// admitBanner keeps the lines that wait for a time. Without one, they get that of the line before them.
func (r *storyReader) admitBanner(f *logFile, at envelope.Stamp) {
	for _, s := range f.banner {
		s.line.Time = at
		s.rec.undated = true
		r.admit(f, &s.line, &s.rec)
	}
	f.banner = nil
}

// keepLifecycle adds a lifecycle line to the stream of its server. It drops that of another program on the host.
func (r *storyReader) keepLifecycle(f *logFile, l *envelope.Line, rec *lineRecord) {
	w, _ := lifecycleWordingOf(rec.Line.Text)
	program := cmp.Or(string(l.Program), w.app)

	near := r.streamsNear(f, l, rec)
	i := slices.IndexFunc(near, func(s *logStream) bool { return s.runs(program) })
	if i < 0 {
		return
	}

	f.count(rec, 1)
	rec.At = near[i].timeOfOther(l.Time)
	rec.fingerprint()
	r.add(near[i], rec)
}

// withoutBystanders removes the logs that only have lifecycle lines, unless another log calls their address. So the log of a sealed
// Vault counts, and that of a Nomad client does not.
func withoutBystanders(logs []*serverBuilder) []*serverBuilder {
	called := map[string]bool{}
	for _, v := range logs {
		for _, rec := range v.records {
			rec.eachRef(func(to serverRef) { called[to.address] = true })
		}
	}

	return slices.DeleteFunc(logs, func(v *serverBuilder) bool {
		takesPart := slices.ContainsFunc(v.records, func(rec *lineRecord) bool { return !isLifecycle(rec.Kind) || isLeaderNews(rec.Kind) })
		isCalled := slices.ContainsFunc(v.addresses, func(address string) bool { return called[address] })
		if takesPart || isCalled {
			return false
		}

		for _, s := range v.streams {
			for _, rec := range s.records {
				s.file.count(rec, -1)
			}
		}
		return true
	})
}

// adoptAdvertised adds what a server says of itself outside of raft's lines, which lack the address in JSON.
func (v *serverBuilder) adoptAdvertised() {
	var newest serverRef
	for _, rec := range v.records {
		v.adopt(rec.advertised)
		newest.id = cmp.Or(rec.self.id, rec.advertised.id, newest.id)
		newest.address = cmp.Or(rec.self.address, rec.advertised.address, newest.address)
	}

	v.ids = withLast(v.ids, newest.id)
	v.addresses = withLast(v.addresses, newest.address)
	if hasPort(newest.address) && !isWildcard(newest.address) {
		v.OwnAddress = newest.address
	}
}

// withLast moves an element to the end, if a slice has it.
func withLast(all []string, last string) []string {
	if i := slices.Index(all, last); i >= 0 {
		return append(slices.Delete(all, i, i+1), last)
	}
	return all
}
