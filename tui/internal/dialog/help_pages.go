package dialog

import (
	"slices"
	"strings"

	"raftscope/internal/explain/paper"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// RareKeys is the name of the key map that gets a page of its own.
const RareKeys = "rarely needed"

// helpPages returns the pages. If about is a command, its page comes first.
func helpPages(about string, verbs []grammar.Verb, maps, first []keys.Map) []helpPage {
	var usual, rare []keys.Map
	for _, m := range maps {
		if m.Name == RareKeys {
			rare = append(rare, m)
		} else {
			usual = append(usual, m)
		}
	}

	pages := []helpPage{
		{name: keysPage, blocks: keyBlocks(usual)},
		{name: WordsPage, narrow: true, blocks: raftWords},
		{name: pathPage, narrow: true, blocks: stages},
		{name: machinesPage, narrow: true, blocks: kindBlocks(catalog.Specs())},
		{name: marksPage, blocks: signs},
		{name: CommandsPage, narrow: true, blocks: commandBlocks(verbs)},
	}
	if len(rare) > 0 {
		pages = append(pages, helpPage{name: "rare", narrow: true, blocks: keyBlocks(rare)})
	}
	if blocks := keyBlocks(first); len(blocks) > 0 {
		pages = append([]helpPage{{name: "start", narrow: true, blocks: blocks}}, pages...)
	}
	forms := slices.DeleteFunc(slices.Concat(grammar.Verbs(), verbs), func(v grammar.Verb) bool {
		first, _, _ := strings.Cut(v.Name, " ")
		return first != about
	})
	if len(forms) > 0 { // it is about a command
		pages = slices.Insert(pages, 0, helpPage{name: about, narrow: true, blocks: []helpBlock{verbBlock("", "", forms), placeholders}})
	}
	return withPaper(about, pages)
}

func keyBlocks(maps []keys.Map) (all []helpBlock) {
	for _, m := range maps {
		if len(m.Bindings) == 0 {
			continue
		}
		b := helpBlock{head: grid.Clean(m.Name)}
		for _, k := range m.Bindings {
			b.entries = append(b.entries, helpEntry{grid.Clean(strings.Join(k.Keys, ", ")), theme.Strong, grid.Clean(k.Help)})
		}
		all = append(all, b)
	}
	return all
}

// stages explains the path of a write, in the terms of the Raft paper and hashicorp/raft.
var stages = []helpBlock{
	{
		head: "the path of a write", about: "What happens to a write in a cluster of hashicorp/raft, and which operations show it.",
		entries: []helpEntry{
			{"client", theme.Ink, "A client sends a command to the leader. The leader runs it on its own data, passes the resulting write set " +
				"to Raft.ApplyLog, and waits for the future. Operations: exec, apply."},
			{"leader main", theme.Strong, "The leader's main goroutine (leaderLoop) takes all waiting requests from applyCh. It gives them their index " +
				"and term, and writes them to its own disk before it sends them (dispatchLogs). Operations: entry, append."},
			{"replicate", theme.Ink, "For each other node, one goroutine sends AppendEntries. It has the new entries, and the index and term of " +
				"the previous entry (replicateTo, pipelineSend). Operation: append-rpc."},
			{"follower main", theme.Ink, "The follower's main goroutine (appendEntries) rejects the request if its term is old, or if the previous " +
				"entry is missing. It truncates conflicting entries and stores new ones. Then it answers. Operations: append-follower, truncate, append, entry."},
			{"commit", theme.Good, "When a majority has an entry of the leader's own term on disk, the leader commits it and all entries before it. " +
				"From then on, they are safe, if the disks sync. A majority with an entry of an older term is not enough (figure 8 of the paper). The other nodes learn of the commit with the next message, or after CommitTimeout. State committed of entry and apply."},
			{"fsm", theme.Ink, "On each node, the FSM goroutine (runFSM) applies committed entries, in the order of the log. States applying and APPLIED of entry."},
			{"respond", theme.Ink, "The leader answers the future, and the client gets ok. After an error, the write may still have succeeded. " +
				"State DONE or FAILED of apply and exec."},
		},
	},
	{
		head: "the result of a write", about: "The screen shows both. They may differ for a while.",
		entries: []helpEntry{
			{"told", theme.Ink, "The response to the client: ok, an error, or nothing yet."},
			{"fate", theme.Ink, "What happened to the entry: applied, committed, truncated, lost, undecided, or never stored."},
		},
	},
	{
		head: "time",
		entries: []helpEntry{
			{"instant", theme.Soft, "A moment at which something visible happened. Each step goes to the next one."},
			{"present", theme.Strong, "The newest event of a running cluster. If you look at an earlier moment, the header says PAST."},
			{"operation", theme.Ink, "Anything that takes time and has states: a write, an entry, a message, a disk operation, an election, a node from its start to its end. " +
				"Its name is its kind and number: append#57."},
			{"final state", theme.Good, "An operation in a final state has finished. Most final states are in capitals."},
		},
	},
}

const (
	keysPage     = "keys"
	pathPage     = "write path"
	machinesPage = "operations"
)

// realClient replaces the first of the stages on real servers, where raftscope's own client does not run.
const realClient = "The application passes a command to Raft.Apply on the leader, and waits for the future. If it uses Recorder.Apply, the write " +
	"begins with that call. Otherwise it begins when the leader stores the entry, and its response is derived. Operations: exec, apply."

func kindBlocks(kinds []sm.KindSpec) (all []helpBlock) {
	for _, k := range kinds {
		b := helpBlock{head: k.Name, about: k.Doc}
		for _, s := range k.States {
			b.entries = append(b.entries, helpEntry{s.Name, theme.Ink, s.Doc})
		}
		all = append(all, b)
	}
	return all
}

// firstCommands are examples of what people need first, for the help and the empty prompt. They fit on the first screen at 80x24.
var firstCommands = []definition{
	{"write leader set x 1", "send a write"},
	{"crash leader", "crash a node. The key x lists all faults"},
	{"cut n1 | n2 n3", "partition the network, until you type heal"},
	{"delay disk n2 by=50ms", "make a disk slow, until you type clear all"},
	{"goto -100ms", "go to another moment"},
	{"break commit", "set a breakpoint"},
	{"continue", "run to the next breakpoint"},
	{"undo", "go back to before your last write or fault"},
	{"note n2 lags here", "put a note on this moment"},
	{"save run.rsc", "save the run, with its branches and notes"},
	{"with disk=10ms", "re-execute the run with other options, and compare"},
	{"help write", "explain a command"},
}

func commandBlocks(verbs []grammar.Verb) []helpBlock {
	var usual []grammar.Verb
	var rare []string
	for _, v := range grammar.Verbs() {
		if v.Rare {
			rare = append(rare, v.Name)
		} else {
			usual = append(usual, v)
		}
	}
	return []helpBlock{
		glossary("start with these", firstCommands),
		verbBlock("commands for the cockpit", "Scenarios cannot contain them.", verbs),
		verbBlock("commands for the cluster",
			"They also work in scenarios, see docs/reference/language.md. To write several on one line, put ; between them.", usual),
		placeholders,
		{head: "rarely needed", stacked: true, entries: []helpEntry{
			{strings.Join(rare, ", "), theme.Strong, "Each has its own page. For example, type: help forge"},
		}},
	}
}

func verbBlock(head, about string, verbs []grammar.Verb) helpBlock {
	b := helpBlock{head: head, about: about, stacked: true}
	for _, v := range verbs {
		b.entries = append(b.entries, helpEntry{v.Usage, theme.Strong, v.Doc})
	}
	return b
}

// placeholders explains the words in capitals in usages.
var placeholders = helpBlock{head: "placeholders", entries: []helpEntry{
	{"NODE", theme.Strong, "a node by its name: n1"},
	{"OPERATION", theme.Ink, "an operation by its number: exec#12. The newest of its kind: exec@last, or on a node: append@n2. An entry by node, term and index: entry n3:2/4"},
	{"CONDITION", theme.Ink, "about a moment: leader, answered, idle, commit n2 >= 5, append@n2 writing, logs equal. About an event: " +
		"node:n2 kind:append state:writing slow>5ms text:\"lost\". Combine conditions with and, or, not and parentheses. " +
		"break and run until also take the name of an event or an operation: election, disk n1, AppendEntries to n2"},
	{"DURATION", theme.Soft, "a duration: 500ms, 1.5s, 100us"},
	{"TIME", theme.Soft, "time since the start of the run: 1.318s"},
	{"KIND", theme.Ink, "a kind of operation, see the page operations. message, disk and fsm mean several kinds"},
	{"FROM", theme.Strong, "the node that sends a request, or all"},
	{"TO", theme.Strong, "the node that receives it, or all"},
	{"OPTION", theme.Ink, "an option of a fault rule: skip=N ignores the first N matches, count=N acts at most N times, p=P acts with probability P. Completion lists all options"},
	{"ERROR", theme.Bad, "EIO, ENOSPC, EROFS, ETIMEDOUT, ECONNRESET"},
	{"INDEX", theme.Ink, "the index of an entry in the log, from 1"},
	{"N", theme.Ink, "a count, or the number of a breakpoint, a fault rule, a client, a view or an event"},
	{"KEY", theme.Ink, "a key in the replicated store"},
	{"VALUE", theme.Ink, "the value of a key or an option"},
	{"TEXT", theme.Ink, "a text, in double quotes if it contains spaces"},
	{"FILE", theme.Ink, "the name of a file, in double quotes if it contains spaces"},
}}

// RealServers changes the help for a run that is joined from the recordings of real servers.
func (d *Help) RealServers() {
	path := slices.Clone(stages)
	path[0].entries = append([]helpEntry{{"client", theme.Ink, realClient}}, stages[0].entries[1:]...)
	d.pages[d.find(pathPage)].blocks = path
	d.pages[d.find(machinesPage)].blocks = kindBlocks(catalog.JoinedSpecs())
	unknown := helpEntry{string(theme.Unknown), theme.Soft, "not recorded: whether a message arrived, or how an operation ended"}
	d.addSigns(helpBlock{head: "real servers", entries: []helpEntry{unknown}})
}

// NewFilesHelp returns the help for the files of servers, open at a page or a command. It only explains the
// keys in maps and the commands in verbs.
func NewFilesHelp(about string, maps []keys.Map, verbs []grammar.Verb) *Help {
	d := &Help{pages: []helpPage{
		{name: keysPage, blocks: keyBlocks(maps)},
		{name: "what you see", narrow: true, blocks: filesColumns},
		{name: WordsPage, narrow: true, blocks: raftWords},
		{name: CommandsPage, narrow: true, blocks: []helpBlock{verbBlock("", "", verbs)}},
	}}
	d.pages = withPaper(about, d.pages)
	if !slices.Contains([]string{"", WordsPage, prompt.KeysTopic, paper.Topic}, about) {
		about = CommandsPage
	}
	d.page = d.find(about)
	return d
}

// filesColumns explains the tables of the files.
var filesColumns = []helpBlock{
	{head: "servers", entries: []helpEntry{
		{"term", theme.Ink, "the newest term that the server has stored"},
		{"voted for", theme.Ink, "its last vote. If that was in an earlier term, the term follows"},
		{"log", theme.Ink, "the indexes of its first and its last entry"},
		{"snapshot", theme.Ink, "the last entry that its newest snapshot covers"},
		{"size, free", theme.Ink, "the size of its log's files, and how much of that is unused. A raft.db never shrinks"},
		{"last append", theme.Ink, "when the leader appended the server's last entry, by the leader's clock, in UTC"},
		{"can win", theme.Ink, "whether its log is new enough to get the votes of a majority"},
	}},
	{head: "logs", entries: []helpEntry{
		{"term 2", theme.Term2, "entries of term 2. Each term has a color"},
		{"term 2", theme.Box(2), "the files prove that these entries are committed"},
		{"alike", theme.Same, "all servers have the same entries here, compared by their contents"},
		{string(theme.Led), theme.Strong, "all entries above are committed. More may be: the files have no commit index"},
		{string(theme.Conflict), theme.Bad, "another server has other entries at these indexes"},
		{"snapshot", theme.Same, "the entries are no longer in the log, but a snapshot covers them"},
		{string(theme.Failed), theme.Bad, "a problem with the files"},
	}},
}

// withPaper puts the differences from the Raft paper before the other pages, if the help is about them.
func withPaper(about string, pages []helpPage) []helpPage {
	if about != paper.Topic {
		return pages
	}

	page := helpPage{name: paper.Topic, narrow: true}
	for _, d := range paper.Differences {
		b := helpBlock{head: d.Subject}
		for _, note := range d.Notes() {
			b.entries = append(b.entries, helpEntry{note.Label, theme.Soft, note.Text})
		}
		page.blocks = append(page.blocks, b)
	}
	return slices.Insert(pages, 0, page)
}
