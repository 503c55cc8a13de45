package replay

// This file says what each source of runs records.
//
// To add a source:
//
//  1. Give it a constant of runSource, and a row in recordsBySource. Decide each field of Records.
//  2. Recognize it in detectSource. Call noteSource wherever the timeline learns its sign.
//  3. Add one of its runs to TestRecordsOfEachSource in source_records_test.go.
//  4. Read the callers of Joined, Traced, Derived and WallClock. They name a source, or handle what only it does.
//
// If a second caller asks such a question, give Records a field for it.

// Records says what the events of a run show, and what they may lack. Ask it instead of asking where the run comes from.
// Fields with equal values today still answer different questions, so use the one that you mean.
type Records struct {
	// What the events show.

	Raft          bool // the roles, logs and operations of hashicorp/raft, each with its end
	Roles         bool // the role, term and log of each node, in any implementation of Raft
	Writes        bool // the clients' writes, if there are any, so the run has an outcome. Server logs have findings instead
	CommitIndexes bool // every change of a follower's commit index
	Arrivals      bool // when a message reaches its receiver, and when an operation gets its turn on the disk
	Faults        bool // every cut, freeze, wrong address and restart. Otherwise, a link that looks intact may not be
	FSMResults    bool // what each node's FSM returns for an entry. The result of a write is then the FSM's error
	ProcessPauses bool // when a node's process is paused, although no command has frozen it
	LogsAsFound   bool // the log that a node finds when it starts. Its files may have changed while it was down

	// What the events may lack.

	Gaps          bool // a node may have done more than the events show, or may not be recorded at all
	MissingEnds   bool // an operation that is open or abandoned may only lack the line of its end
	InferredState bool // a node's role, indexes and log are only known once a line reveals them, so 0 can mean unknown
	UnseenClients bool // only raft's side of a write is recorded. No command says who writes, or that there is load
	SummaryLabels bool // the label of an entry only describes its contents, for example by their size

	// How time passes.

	Repeatable          bool // the clock is simulated: code takes no time, and the end of an operation is known in advance
	RunsBetweenCommands bool // the cluster takes commands, but cannot pause to wait for the next one
	Dates               bool // the run has a Calendar
	TimesOfDay          bool // times are shown as times of day, and not as seconds since the start

	// What surrounds raft.

	SimulatedNetwork   bool // the run has Options, and every message that will arrive has an arrival time
	WritesOutliveCrash bool // a disk write that has begun may complete after a command has crashed its node
	ExternalNodes      bool // the nodes ran outside raftscope, with their own FSM, files and clients. Nothing can be predicted
	AppTransport       bool // the application supplies raft's transport and stores, with their own errors, proxies and addresses
	BatchedWrites      bool // many writes overlap and travel in batches, so views show or skip a batch as one
}

// runSource is where the events of a run come from.
type runSource uint32

const (
	// fromUnknown is a run of hashicorp/raft that has neither a cluster command nor a join. An application has recorded it with
	// its own probes, or it has lost its first events, or they are still to come.
	fromUnknown runSource = iota
	fromSimulation
	fromWallClock
	fromServers
	fromDqlite
	fromDqliteWithoutRoles // the trace lacks the lines of dqlite's raft
	fromServerLogs
	fromOtherKinds // a trace or a recording without nodes, whose kinds belong to no other source
)

var recordsBySource = [...]Records{
	fromUnknown: {
		Raft: true, Roles: true, Writes: true, CommitIndexes: true, Arrivals: true, Faults: true,
		Repeatable: true,
	},
	fromSimulation: {
		Raft: true, Roles: true, Writes: true, CommitIndexes: true, Arrivals: true, Faults: true,
		Repeatable:       true,
		SimulatedNetwork: true,
	},
	fromWallClock: {
		Raft: true, Roles: true, Writes: true, CommitIndexes: true, Arrivals: true, Faults: true,
		RunsBetweenCommands: true,
		SimulatedNetwork:    true, WritesOutliveCrash: true,
	},
	fromServers: {
		Raft: true, Roles: true, Writes: true, FSMResults: true, ProcessPauses: true, LogsAsFound: true,
		Gaps: true, UnseenClients: true, SummaryLabels: true,
		Dates:         true,
		ExternalNodes: true, AppTransport: true, BatchedWrites: true,
	},
	fromDqlite:             {Roles: true, Writes: true, Gaps: true, MissingEnds: true, InferredState: true, ExternalNodes: true},
	fromDqliteWithoutRoles: {Writes: true, Gaps: true, MissingEnds: true, InferredState: true, ExternalNodes: true},
	fromServerLogs:         {Dates: true, TimesOfDay: true},
	fromOtherKinds:         {Writes: true},
}

// Records returns what the run's source records. The kinds and the first event of a run decide that, so do not keep an answer
// from before them. It takes no lock, and is fast enough to ask for each event.
func (t *Timeline) Records() Records { return recordsBySource[t.source.Load()] }

// Records is Timeline.Records. It is the same for all moments of a run.
func (v View) Records() Records { return v.t.Records() }

// noteSource updates what Records returns. Only the writer may call it.
func (t *Timeline) noteSource() { t.source.Store(uint32(t.detectSource())) }

// detectSource returns the first source that fits. Only a forged file can have the signs of two.
func (t *Timeline) detectSource() runSource {
	_, hasClusterCommand := t.Options()
	switch {
	case t.Traced() && t.hasRoles():
		return fromDqlite
	case t.Traced():
		return fromDqliteWithoutRoles
	case t.Joined():
		return fromServers
	case t.Derived():
		return fromServerLogs
	case !t.hasRoles():
		return fromOtherKinds
	case t.WallClock():
		return fromWallClock
	case hasClusterCommand:
		return fromSimulation
	}
	return fromUnknown
}
