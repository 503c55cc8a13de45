package catalog

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
)

// reparse parses a text as the type of like.
func reparse(like fmt.Stringer, text string) fmt.Stringer {
	switch like := like.(type) {
	case Line:
		return ParseLine(like.Server, text)
	case Label:
		return ParseLabel(text)
	case Request:
		return ParseRequest(text)
	case Clipped:
		c, _ := ParseClipped(text)
		return c
	case Config:
		c, _ := ParseConfig(text)
		return c
	case Rollback:
		r, _ := ParseRollback(text)
		return r
	case Factor:
		return ParseFactor(text)
	case Rejection:
		return ParseRejection(text)
	case Refusal:
		return ParseRefusal(text)
	case Crash:
		return ParseCrash(text)
	case Changes:
		c, _ := ParseChanges(text)
		return c
	case Difference:
		if d, ok := ParseDifferences(text); ok {
			return d.first()
		}
		return Difference{}
	case Differences:
		d, _ := ParseDifferences(text)
		return d
	case Broken:
		b, _ := ParseBroken(text)
		return b
	case Holds:
		return ParseHolds(text)
	case Disconnect:
		return ParseDisconnect(text)
	}
	panic(fmt.Sprintf("no parser for %T", like))
}

type wordingCase struct {
	text  string
	value fmt.Stringer
}

// written has each wording as recordings have it. Never change a text here.
var written = []wordingCase{
	{"term 7", Label{Form: LabelTerm, Term: 7}},
	{"pre-vote term 18446744073709551615", Label{Form: LabelPreVote, Term: 1<<64 - 1}},
	{"vote in term 2", Label{Form: LabelVoteTerm, Term: 2}},
	{"vote for 10.0.0.1:8300", Label{Form: LabelVoteFor, Text: "10.0.0.1:8300"}},
	{"entries 4..6", Label{Form: LabelEntries, Entries: Range{4, 6}}},
	{"from n1", Label{Form: LabelSentBy, Text: "n1"}},
	{"configuration n1 n2, n3 nonvoter", Label{Form: LabelConfiguration, Text: "n1 n2, n3 nonvoter"}},
	{"64 B", Label{Form: LabelSize, Bytes: 64}},
	{"term 18446744073709551616", Label{Text: "term 18446744073709551616"}},
	{"term 7 and more", Label{Text: "term 7 and more"}},
	{"term ", Label{Text: "term "}},
	{"set x 1", Request{VerbSet, "x 1"}},
	{"server 1 steps down", Line{"server 1", "steps down"}},
	{"[16 bytes]", Clipped{Bytes: 16}},
	{"set ...[1...[16 bytes]", Clipped{"set ...[1", 16}},
	{"none", Config{}},
	{"3: n1 n2", Config{3, "n1 n2"}},
	{"4: from to n3 to 1: to n3", Rollback{Config{4, "from to n3"}, Config{1, "to n3"}}},
	{"1: n1 to none", Rollback{From: Config{1, "n1"}}},
	{"x0.5", Factor(0.5)},
	{"x10", Factor(10)},

	{"older term: the request has 2, n3 is in 3", Rejection{Cause: RejectOlderTerm, Asked: 2, Term: 3, Text: "n3"}},
	{"older term: the request has 2, it is in 4 is in 3", Rejection{Cause: RejectOlderTerm, Asked: 2, Term: 3, Text: "it is in 4"}},
	{"store failed: entry 4 compacted: {text}", Rejection{Cause: RejectStoreFailed, Text: "entry 4 compacted: {text}"}},
	{"raft gave no reason", Rejection{Cause: RejectUnexplained}},
	{"previous entry 6 missing: the log ends at 4", Rejection{Cause: RejectLogEnds, Index: 6, Last: 4}},
	{"previous entry 2 missing: the log begins at 3", Rejection{Cause: RejectLogBegins, Index: 2, First: 3}},
	{"previous term differs: entry 6 has term 1 here, 2 on the leader", Rejection{Cause: RejectPrevDiffers, Index: 6, Term: 1, Asked: 2}},
	{"previous entry 1 compacted: raft looks for it in the log, which begins at 5", Rejection{Cause: RejectPrevCompacted, Index: 1, First: 5}},
	{"previous entry 1 compacted: raft looks for it in the log, which is empty", Rejection{Cause: RejectPrevCompacted, Index: 1}},
	{"entry 1 compacted: raft looks for it in the log, which begins at 5", Rejection{Cause: RejectCompacted, Index: 1, First: 5}},
	{"entry 1 compacted: raft looks for it in the log, which is empty", Rejection{Cause: RejectCompacted, Index: 1}},
	{"entry 9 is missing, which raft takes for stored", Rejection{Cause: RejectMissing, Index: 9}},
	{"its disk says it voted for n1 in this term", Rejection{Cause: RejectVoted, Text: "n1"}},
	{"we have a leader (n1 (old))", Rejection{Cause: RejectHasLeader, Text: "n1 (old)"}},
	{"node is not in configuration", Rejection{Cause: RejectNotMember}},
	{"node is not a voter", Rejection{Cause: RejectNotVoter}},
	{"our last term is greater", Rejection{Cause: RejectLastTerm}},
	{"our last index is greater", Rejection{Cause: RejectLastIndex}},
	{"previous entry missing", Rejection{Text: "previous entry missing"}},

	{"newer term 3", Refusal{Cause: RefuseNewerTerm, Term: 3}},
	{"its log ends at 7 or differs before", Refusal{Cause: RefuseLog, Last: 7}},
	{"term 9", Refusal{Cause: RefuseVote, Term: 9}},

	{"`m[\"a; b\"]` `` `5`; `s` \"`\" \"\\n\\xff\"; +3", Changes{[]Change{{`m["a; b"]`, "", "5"}, {"s", "`", "\n\xff"}}, 3}},
	{"`n` `4` `` `n1`", Difference{"n", "4", "", "n1"}},
	{"`n` `4` `` `n1`; `m` `1` `2`; +3", Differences{Changes{[]Change{{"n", "4", ""}, {"m", "1", "2"}}, 3}, "n1"}},
	{"log-store: GetLog: EOF", Broken{RuleLogStore, "GetLog: EOF"}},

	{"the app fails: New panics", Crash{Cause: CrashApp, Text: "New panics"}},
	{"power cut", Crash{Cause: CrashPower}},
	{"it was to crash after this append", Crash{Cause: CrashInjected, Text: "after this append"}},
	{"raft does not start: failed to get last log", Crash{Cause: CrashNoStart, Text: "failed to get last log"}},
	{"raft would panic here: start from entry 7: log not found", Crash{PanicAtStart, 7, "log not found"}},
	{"raft would panic here: apply entry 2: read: EIO", Crash{PanicAtApply, 2, "read: EIO"}},
	{"raft would panic here: store the current term: EIO", Crash{Cause: PanicOther, Text: "store the current term: EIO"}},

	{"hand", Holds{{Cause: HoldByHand}}},
	{"freeze n1, rule 2", Holds{{Cause: HoldFreeze, Node: "n1"}, {Cause: HoldByRule, Rule: 2}}},
	{"overtaking, overtaking by rule 3", Holds{{Cause: HoldOvertaking}, {Cause: HoldOvertaking, Rule: 3}}},
	{"several faults", Holds{{Cause: HoldBySeveral}}},
	{"", Holds(nil)},

	{"connection refused: nobody listens at 10.0.0.9", Disconnect{PeerUnknown, "10.0.0.9"}},
	{"connection refused: n3 is down", Disconnect{PeerDown, "n3"}},
	{"connection reset: n2 has restarted", Disconnect{PeerRestarted, "n2"}},
	{"connection reset: n2 went down", Disconnect{PeerWentDown, "n2"}},
	{"connection reset by peer", Disconnect{Cause: PeerReset}},
}

// onlyRead has texts that String does not return.
var onlyRead = []wordingCase{
	{"already voted in this term", Rejection{Cause: RejectVoted}},
	{"we have a leader", Rejection{Cause: RejectHasLeader}},
	{"connection refused", Disconnect{Cause: PeerDown}},
	{"rpc timeout after 1s", Disconnect{}},
	{"newer term x", Refusal{}},
	{"no-op", Request{}},
	{"set x [3 bytes]", Clipped{"set x [3 bytes]", 15}},
	{"set x...[3 bytes]", Clipped{"set x...[3 bytes]", 17}},
	{"x-1", Factor(1)},
	{"xNaN", Factor(1)},
	{"", Factor(1)},
}

func TestWordings(t *testing.T) {
	for _, c := range written {
		if got := c.value.String(); got != c.text {
			t.Errorf("%#v is written as %q, want %q", c.value, got, c.text)
		}
	}
	for _, c := range append(onlyRead, written...) {
		if got := reparse(c.value, c.text); !reflect.DeepEqual(got, c.value) {
			t.Errorf("%q is read as %#v, want %#v", c.text, got, c.value)
		}
	}
}

// A new wording needs its text in the tables above, which keep it from changing.
func TestEachWordingHasACase(t *testing.T) {
	for _, table := range []wordingTable{labels, rejections, refusals, crashes, holds, disconnects} {
		for _, all := range table {
		next:
			for _, wording := range all {
				for _, c := range append(onlyRead, written...) {
					for _, text := range append(strings.Split(c.text, ", "), c.text) {
						if _, ok := scan(wording, text); ok {
							continue next
						}
					}
				}
				t.Errorf("no case has the wording %q", wording)
			}
		}
	}
}

func TestFailures(t *testing.T) {
	for _, c := range []struct {
		err   string
		is    Failure
		means string
	}{
		{"node is not the leader", FailNotLeader, ""},
		{"leadership transfer timeout", FailTransferTimeout, "it still leads after ElectionTimeout"},
		{"configuration changed since 4 (latest is 5)", "configuration changed since", "somebody else changed the members first"},
		{"cannot take snapshot now, wait until the configuration entry at 5 has been applied (have applied 4)", "",
			"entry 5 changes the members, and its FSM is only at entry 4"},
		{ToldOK, "", ""},
	} {
		if is, means := ParseFailure(c.err), Meaning(c.err); is != c.is || means != c.means {
			t.Errorf("%q is %q and means %q, want %q and %q", c.err, is, means, c.is, c.means)
		}
	}
}

// Writers are on raft's hot path, and readers on that of the timeline and the screen.
func TestTextsAllocate(t *testing.T) {
	var text string
	if n := testing.AllocsPerRun(10, func() { text = Rejection{Cause: RejectPrevDiffers, Index: 1000, Term: 200, Asked: 300}.String() }); n > 1 {
		t.Errorf("String allocates %v times, want once", n)
	}
	if n := testing.AllocsPerRun(10, func() {
		ParseRejection(text)
		ParseLabel("set x 1")
		ParseLabel("vote for n1")
		ParseClipped("set p...[16 bytes]")
		ParseFactor("")
	}); n > 0 {
		t.Errorf("the parsers allocate %v times, want never", n)
	}
}

// FuzzTexts gives any text to all parsers. What one returns must survive being written and read.
func FuzzTexts(f *testing.F) {
	for _, c := range append(onlyRead, written...) {
		f.Add(c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		types := []fmt.Stringer{Label{}, Request{}, Config{}, Rollback{}, Factor(1), Rejection{}, Refusal{}, Crash{}, Holds{}, Disconnect{}, Changes{}, Difference{}, Differences{}, Broken{}}
		if _, ok := ParseClipped(text); ok {
			types = append(types, Clipped{})
		}
		for _, like := range types {
			first := reparse(like, text)
			if second := reparse(like, first.String()); !reflect.DeepEqual(first, second) {
				t.Errorf("%q is read as %#v, written as %q, and read again as %#v", text, first, first, second)
			}
		}
		if Meaning(text); !strings.HasPrefix(text, string(ParseFailure(text))) {
			t.Errorf("%q is the failure %q", text, ParseFailure(text))
		}
	})
}
