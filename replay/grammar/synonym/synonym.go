// Package synonym rewords what people type from habit into raftscope's standard commands.
//
//	isolate the leader for 2 seconds    cut n2 | n1 n3 for=2s
//
// A table of synonyms gives the verb, and a rule for each family of verbs puts the other words in their places. Words
// are never corrected. One that no rule knows stays in the result, where package grammar refuses it.
//
// For a line that is refused, guesses.go names another one that may be meant.
//
// # Add a synonym
//
// Add it to the table: synonyms in synonyms.go. Then add a line that uses it to tui/internal/prompt/testdata/synonyms.txt, and let
// the test write its meaning there:
//
//	go test ./tui -run Synonyms -update
package synonym

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"raftscope/internal/base/human"
)

// Cluster is what the meaning of a command can depend on.
type Cluster interface {
	IsNode(word string) bool
	Setting(word string) string // the field of raft.Config that a word like trailing_logs names, or ""
	IsMessage(kind string) bool
	IsOperation(kind string) bool // what a fault rule can select
	HitsOnlyMessages(verb string) bool
	HitsOnlyRequests(verb string) bool
	HasApp() bool
	Shown() string                                  // the node whose source the user looks at, or ""
	ToSet(settings []string, mayReload bool) string // a sentence that says what to type for them, or "" if they are invalid

	// The answers to these change during a run.

	Nodes(role string) []string
	IsUp(node string) bool
	HasLoad() bool
}

// Roles stand for nodes.
const (
	Leader    = "leader"
	Follower  = "follower"
	Followers = "followers"
	Minority  = "minority"
	Majority  = "majority"
	All       = "all"
)

func isRole(word string) bool {
	return slices.Contains([]string{Leader, Follower, Followers, Minority, Majority, All}, word)
}

// Reading is what a command means. It is zero if the command is not understood.
type Reading struct {
	Commands []string // still to be checked. They may have leader and follower in place of a name.
	Advice   string   // what to do instead, if there are no commands, or if they are invalid
	Example  string   // a valid command of this kind; may be empty
}

func means(words ...string) Reading { return Reading{Commands: []string{join(words...)}} }

func (r *Reading) add(words ...string) { r.Commands = append(r.Commands, join(words...)) }

// join joins the words that are not empty.
func join(words ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w == "" }), " ")
}

// verbSentence is a command whose verb is known.
type verbSentence struct {
	Cluster
	verb    string
	implied []string // what the synonym adds to the verb
	typed   []string // the other words
}

// Read rewords one command. Quoted words must still have their quotes.
func Read(typed []string, c Cluster) Reading {
	r := read(typed, c)
	if r.Advice == "" {
		r.Advice = guess(typed, c)
	}
	return r
}

func read(typed []string, c Cluster) Reading {
	meaning, rest, found := synonyms.find(typed, c)
	if _, after, ok := preambles.find(typed, c); ok && len(after) > 0 {
		_, left, hasVerb := synonyms.find(after, c)
		if !found || hasVerb && len(left) <= len(rest) { // "make leader slow" is not "make leader"
			return read(after, c)
		}
	}
	if !found {
		return inspection(verbSentence{Cluster: c, typed: typed})
	}
	if advice, ok := strings.CutPrefix(meaning, adviceMark); ok {
		return Reading{Advice: strings.TrimSpace(strings.ReplaceAll(advice, "...", join(rest...)))}
	}
	all := tidy(typed)
	if n := len(all); n > 3 && (all[n-2] == "in" || all[n-2] == "after") && isDuration(all[n-1]) {
		return Reading{Advice: join("to do that later, "+human.TypeMark+"advance", all[n-1], ";", join(all[:n-2]...))}
	}
	if i := slices.Index(typed, "then"); i > 0 && i < len(typed)-1 {
		return Reading{Advice: human.TypeMark + strings.NewReplacer(" and then ", " ; ", " then ", " ; ").Replace(join(typed...))}
	}
	head := strings.Fields(meaning)
	s := verbSentence{c, head[0], head[1:], rest}
	rule, ok := rules[s.verb]
	if !ok {
		return means(meaning, join(rest...))
	}
	r := rule.read(s)
	r.Example = cmp.Or(r.Example, rule.example)
	return r
}

// Verb returns the standard verb for a word, or "".
func Verb(word string) string {
	for _, p := range synonyms() {
		if len(p.words) == 1 && p.words[0] == word && !p.alone && !strings.HasPrefix(p.meaning, adviceMark) {
			verb, _, _ := strings.Cut(p.meaning, " ")
			if standard, ok := variants[verb]; ok {
				return standard
			}
			return verb
		}
	}
	return ""
}

// WritesFile reports whether a word means a verb whose argument is a file to write.
func WritesFile(word string) bool {
	word = fold(word)
	meant := cmp.Or(Verb(word), word)
	for _, verb := range fileVerbs {
		if verb == meant {
			return true
		}
	}
	return false
}

// IsPreamble reports whether a word can precede a verb without changing its meaning, like "please".
func IsPreamble(word string) bool {
	word = fold(word)
	return slices.ContainsFunc(preambles(), func(p tablePhrase) bool { return slices.Contains(p.words, word) && len(p.words) == 1 })
}

// BeginsPowerCut reports whether some words begin with a phrase like "power cut", whose first word is no Verb.
func BeginsPowerCut(typed []string, c Cluster) bool {
	if typed[0] != "power" {
		return false
	}
	meaning, _, _ := synonyms.find(typed[:min(2, len(typed))], c)
	return meaning == powerCut
}

// FirstWords returns the words that a command can begin with, except abbreviations. The caller must not change them.
var FirstWords = sync.OnceValue(func() (all []string) {
	for _, p := range slices.Concat(synonyms(), topics(), preambles()) {
		if w := p.words[0]; len(w) > 2 && !slices.Contains(all, w) {
			all = append(all, w)
		}
	}
	return all
})

// variants are verbs that have a rule of their own, but no command.
var variants = map[string]string{"isolate": "cut", "wipe": "forge", "load": "client", "sleep": "advance", "speed": "pace", "rewind": "goto", "compare": "with"}

// rules has the rule for each verb. Other verbs keep their words as they are.
var rules = map[string]struct {
	read    func(verbSentence) Reading
	example string
}{
	"write":  {call, "write leader set x 1"},
	"read":   {call, "read leader get x"},
	"delete": {deletion, "delete 1"},
	"load":   {load, "client rate=500 set=1"},
	"client": {load, "client rate=500 set=1"},
	"reload": {reload, "reload all TrailingLogs=5"},

	"crash":    {eachNode, "crash leader for=2s"},
	"stop":     {eachNode, "stop leader for=2s"},
	"freeze":   {eachNode, "freeze leader for=2s"},
	"disk":     {eachNode, "disk leader full only=growth for=2s"},
	"thaw":     {eachNode, "thaw all"},
	"restart":  {eachNode, "restart follower"},
	"start":    {eachNode, "start all"},
	"wipe":     {eachNode, "wipe follower"},
	"snapshot": {eachNode, "snapshot leader"},
	"timeout":  {eachNode, "timeout follower"},
	"timeouts": {eachNode, "timeouts follower x2"},
	"add":      {eachNode, "add voter n4"},
	"remove":   {eachNode, "remove follower"},
	"promote":  {eachNode, "promote follower"},
	"demote":   {eachNode, "demote follower"},
	"elect":    {oneNode, "elect follower"},
	"transfer": {oneNode, "transfer follower"},
	"restore":  {restore, "restore from=leader"},
	"forge":    {nodeList, "forge n1 empty"},
	"recover":  {nodeList, "recover n1 n2"},

	"cut":       {partition, "cut n1 | n2 n3 for=2s"},
	"isolate":   {partition, "cut leader for=2s"},
	"heal":      {partition, "heal"},
	"delay":     {faultRule, "delay message leader>all by=50ms"},
	"drop":      {faultRule, "drop message leader>all p=0.1"},
	"duplicate": {faultRule, "duplicate message leader>all"},
	"reorder":   {faultRule, "reorder message leader>all"},
	"hold":      {faultRule, "hold disk leader"},
	"fail":      {faultRule, "fail disk leader count=1"},
	"corrupt":   {corruption, "corrupt fsm follower"},

	"run":     {passTime, "run until leader"},
	"step":    {passTime, "step 10"},
	"advance": {passTime, "advance 2s"},
	"sleep":   {passTime, "advance 2s"},
	"rewind":  {travel, "goto -1s"},
	"goto":    {travel, "goto 1.5s"},
	"compare": {compare, "with disk=10ms"},
	"speed":   {speed, "pace 2x"},
	"break":   {conditional, "break election"},
	"expect":  {conditional, "expect commit all >= 3"},
	"watch":   {watch, "watch leader term"},
	"print":   {inspection, "print data leader"},
	"help":    {help, "help cut"},

	"electable":        {winners, "print winners"},
	"reverse-continue": {reverse, "run back until leader"},
}
