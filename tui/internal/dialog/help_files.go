package dialog

import (
	"slices"

	"raftscope/internal/explain/paper"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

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
