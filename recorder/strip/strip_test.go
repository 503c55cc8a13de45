package strip

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/recorder/strip/clip"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// stripped returns all events of a run.
func stripped(limit clip.Limit, events ...sm.Event) []sm.Event {
	s := New(limit)
	return slices.Concat(slices.Clone(s.Strip(events)), s.Rest())
}

func text(id sm.ID, key, value string) sm.Event {
	return sm.Event{Type: sm.Attributed, Machine: id, Key: key, Text: value, IsText: true}
}

func number(id sm.ID, key string, n int64) sm.Event {
	return sm.Event{Type: sm.Attributed, Machine: id, Key: key, Num: n}
}

func born(id sm.ID, kind, subject, label string) sm.Event {
	return sm.Event{Type: sm.Born, Machine: id, Kind: kind, Key: subject, Text: label}
}

// A new verb must be listed, or all of its commands are cut. If its usage has a place for text, this test must fill that.
func TestEveryVerbIsStripped(t *testing.T) {
	const condition = `text:hunter2 or (attr exec@last label = "set \"pin\" 482913" and attr entry n1:2/3 result >= 482913) or not attr:hunter2 != "(pin)"`
	marked := map[string]string{
		"write": "write n1 cas pin hunter2 482913 wait", "read": `read n1 get "a pin" stale`,
		"run": "run until " + condition + " timeout=1s", "break": "break " + condition + " once", "expect": "expect " + condition,
		"note": "note plan: write n1 set pin hunter2 ; run until " + condition,
	}
	for _, v := range grammar.Verbs() {
		line, hasText := marked[v.Name]
		if takesText := regexp.MustCompile(`KEY|TEXT|COMMAND|CONDITION|[^=]VALUE`).MatchString(v.Usage); takesText != hasText {
			t.Errorf("%s: its usage has text: %v, but this test has a marked line: %v. Correct marked in recorder/strip/strip_test.go", v.Name, takesText, hasText)
		}
		if !hasText {
			if line = v.Name + " n1 count=2"; (commandStripper{}).command(line) != line {
				t.Errorf("%s is cut. If it has no keys and values, add it to plainVerbs in recorder/strip/command.go", v.Name)
			}
			continue
		}
		all, err := grammar.ParseLine(1, line)
		if err != nil {
			t.Fatal(err)
		}
		left := commandStripper{}.command(grammar.EventText(all[0]))
		if regexp.MustCompile("pin|hunter2|482913").MatchString(left) || !strings.HasPrefix(left, v.Name) || (commandStripper{}).command(left) != left {
			t.Errorf("%s is left of %s. Cut its texts in commandStripper.command in recorder/strip/command.go", left, line)
		}
	}
}

func TestTexts(t *testing.T) {
	const (
		command, failed, log, note = sm.Command, sm.Failed, sm.Log, sm.Note
		whole                      = ""
	)
	for _, c := range []struct {
		typ        sm.EventType
		text, want string
	}{
		{command, "break text:hunter2 once", `break text:"[7 bytes]" once`},
		{command, `run until attr exec@last label = "set a b"`, `run until attr exec@last label = "[7 bytes]"`},
		{command, "run until attr:result = 17", `run until attr:result = "[2 bytes]"`},
		{command, "run until kind:append attr:entries > 5 and commit n1 >= 7", whole},
		{command, `forge n1 from="my files/raft.db"`, whole},
		{command, "upsert n1 pin", "[13 bytes]"},
		{failed, "connection refused: n3 is down", whole},
		{failed, "bob is down", "[11 bytes]"},
		{failed, "term 482913", "[11 bytes]"},
		{failed, "cas s: the value differs: it is EOF", "[35 bytes]"},
		{failed, "failed to persist snapshot: key pin: no space left on device", "failed to persist snapshot: [7 bytes]: no space left on device"},
		{log, "failed to contact: server-id=n2 time=501ms", whole},
		{log, `failed to heartbeat to: peer=n2 backoff time=10ms error="dial tcp 10.0.0.2:1: i/o timeout"`, whole},
		{log, `failed to take snapshot: error="failed to start snapshot: bad \"pin\""`, `failed to take snapshot: error="failed to start snapshot: [9 bytes]"`},
		{log, "failed to commit logs: error=pin", `failed to commit logs: error="[3 bytes]"`},
		{log, "CRC checksum failed: stored=[1 2] computed=[3 4]", "CRC checksum failed: [27 bytes]"},
		{log, "installing snapshot on: peer=n2 id=2-5-17 size=1500 key=pin", "installing snapshot on: peer=n2 id=2-5-17 size=2048 [7 bytes]"},
		{log, "panic: pin=482913", "panic: [10 bytes]"},
		{log, "my store has saved: index=5", "[27 bytes]"},
		{note, "client 2 starts", whole},
		{note, "n1: Close panics: pin", "[21 bytes]"},
		{sm.Violation, "moved APPLIED > TRUNCATED, which is not allowed", whole},
		{sm.Violation, "pin is wrong", "[12 bytes]"},
	} {
		if c.want == whole {
			c.want = c.text
		}
		once := stripped(0, sm.Event{Type: c.typ, Text: c.text})
		if twice := stripped(0, once...); once[0].Text != c.want || twice[0] != once[0] {
			t.Errorf("%s\ngot   %s\nagain %s\nwant  %s", c.text, once[0].Text, twice[0].Text, c.want)
		}
	}
}

func TestNothingUnknownStays(t *testing.T) {
	events := []sm.Event{
		born(1, "order", "hunter2", "hunter2"), text(1, catalog.AttrPath, "hunter2"), number(1, catalog.AttrIndex, 482913),
		born(2, "append", "1..2", "hunter2"), text(2, "new", "hunter2"), number(2, "new", 482913),
		{Type: sm.Moved, Machine: 2, Kind: "hunter2", Key: "hunter2", Text: "hunter2", Num: 482913},
		{Type: 99, Key: "hunter2", Text: "hunter2", Num: 482913},
		{Type: sm.Note, Key: "hunter2", Text: "hunter2", Num: 482913},
		{Type: sm.Note, Key: catalog.NoteMark, Text: "dump: storage error: n1 cannot store entries: hunter2"},
		born(3, "exec", "hunter2", "482913 B"),
		born(4, "entry", "2/3", "configuration hunter2"), text(4, catalog.AttrType, catalog.TypeCommand),
		text(4, catalog.AttrBroken, catalog.RuleStateVisible+": a is hunter2"), text(4, catalog.AttrFault, "failed: hunter2"),
		text(4, catalog.AttrReason, "store failed: hunter2"), text(4, catalog.AttrReason, "the app fails: hunter2"),
		born(5, "entry", "2/4", "configuration hunter2"),
	}
	for key := range otherKeys {
		events = append(events, text(4, key, "hunter2"))
	}
	left := stripped(0, events...)
	if all := fmt.Sprintf("%+v", left); len(left) != len(events) || strings.Contains(all, "hunter2") || strings.Contains(all, "482913") {
		t.Error(strings.ReplaceAll(all, "} {", "\n"))
	}
}

func TestNotesAndMembersStay(t *testing.T) {
	s := New(0)
	var got []sm.Event
	events := []sm.Event{
		{Type: sm.Command, Text: "note look here"}, {Type: sm.Note, Text: "look here"},
		born(1, "entry", "1/1", "configuration n1 n2"), {Type: sm.Linked, Machine: 1, Key: catalog.Brings}, text(1, catalog.AttrType, catalog.TypeConfiguration),
	}
	for i := range events {
		got = append(got, s.Strip(events[i:i+1])...)
	}
	if !slices.Equal(got, events) {
		t.Errorf("%+v", got)
	}
}

func TestHashesOnlyCompareWithinARun(t *testing.T) {
	events := []sm.Event{
		text(1, catalog.AttrHash, "47d8c4c3e63a6d29"), text(2, catalog.AttrHash, "47d8c4c3e63a6d29"), text(3, catalog.AttrHash, "47d8c4c3e63a6d28"),
		born(4, "entry", "2/3", "set a=1"), born(5, "entry", "2/3", "set a=1"), born(6, "entry", "2/3", "set a=2"), born(7, "entry", "2/4", "set a=1"),
	}
	one, other := stripped(0, events...), stripped(0, events...)
	for i, e := range one {
		for k := range i {
			if equal := events[i].Text == events[k].Text && events[i].Key == events[k].Key; equal != (e.Text == one[k].Text) {
				t.Errorf("%q and %q become %q and %q", events[i].Text, events[k].Text, e.Text, one[k].Text)
			}
		}
		if e.Text == other[i].Text {
			t.Errorf("%q is the same in two recordings", e.Text)
		}
	}
	if c, cut := ParseClipped(one[3].Text); !cut || c != (catalog.Clipped{Bytes: 7}) {
		t.Errorf("%q is %+v", one[3].Text, c)
	}
}

func TestPrefixHasNoHash(t *testing.T) {
	const hash = "47d8c4c3e63a6d29"
	left := stripped(200, born(1, "apply", "", "set a=bcd...(70 B) #"+hash), born(2, "apply", "", `"abc" (70 B, `+hash[:8]+")"),
		text(1, catalog.AttrResultHash, hash), text(1, catalog.AttrHash, hash))
	if all := fmt.Sprint(left); strings.Contains(all, hash[:6]) || !strings.Contains(all, "set a=bcd") {
		t.Error(all)
	}
}

func TestSizesOfSnapshotsAreRounded(t *testing.T) {
	left := stripped(0, born(1, "snapshot", "2/5", "due"), born(2, "append", "1..1", "1 entry"),
		number(1, catalog.AttrBytes, 77), number(2, catalog.AttrBytes, 77), number(3, catalog.AttrSize, 1025))
	if left[2].Num != 1024 || left[3].Num != 77 || left[4].Num != 2048 {
		t.Errorf("%+v", left)
	}
}

func TestCrash(t *testing.T) {
	const stack = "\n\ngoroutine 7 [running]:\nraftscope/tui.(*Model).line(%s)\n\t/src/tui/lines.go:12 +0x1d\ncreated by main.main in goroutine 1\n"
	got := clip.Crash("panic: bad hunter2\n\tpin(482913)" + fmt.Sprintf(stack, "0xc000, {0x75e61?, ...}"))
	if want := "panic: [11 bytes]\n[12 bytes]" + fmt.Sprintf(stack, "..."); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestCrashDropsLabels(t *testing.T) {
	for _, end := range []string{`] {user: hunter2}:`, `] {"a b": "]: {hunter2} \"x\" ]"}:`, ` labels:{"user": "hunter2]"}]:`} {
		if got := clip.Crash("goroutine 7 [select, 2 minutes" + end); got != "goroutine 7 [select, 2 minutes]:" {
			t.Errorf("%s: got %s", end, got)
		}
	}
	if got := clip.Crash(`goroutine 7 [select] {user: "hunter2]:`); got != "[38 bytes]" {
		t.Errorf("got %s for a torn line", got)
	}
}

// inSource returns the first submatch of each match in the Go files of a directory, without its tests.
func inSource(t *testing.T, dir, pattern string) (all []string) {
	paths, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	for _, path := range paths {
		if source, _ := os.ReadFile(path); !strings.Contains(filepath.Base(path), "test") {
			for _, found := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(source), -1) {
				all = append(all, found[1])
			}
		}
	}
	if len(all) == 0 {
		t.Fatalf("%s has no match of %s", dir, pattern)
	}
	return all
}

// What is not listed is safe, but it would be missing in a stripped recording.
func TestListsAreComplete(t *testing.T) {
	for _, key := range inSource(t, "../../sm/catalog", `\bAttr\w+ += "([^"]+)"`) {
		if !numberKeys[key] && !nameKeys[key] && !otherKeys[key] {
			t.Errorf("the attribute %s is in no list", key)
		}
	}
	known := inSource(t, "../../engine/app/oneserver", `Reason = "([^"]+)"`)
	if out, err := exec.Command("go", "list", "-m", "-f", "{{.Version}} {{.Dir}}", "github.com/hashicorp/raft").Output(); err != nil {
		t.Fatal(err)
	} else if dir, ours := strings.CutPrefix(strings.TrimSpace(string(out)), "v1.7.3 "); ours {
		known = append(known, inSource(t, dir, `[lL]ogger\.(?:Trace|Debug|Info|Warn|Error)\(\s*"([^"]+)"`)...)
	}
	for _, s := range known {
		if clip.Limit(0).Error(s) != s {
			t.Errorf("%q is cut", s)
		}
	}
}

func TestClipsAsTheCatalogSays(t *testing.T) {
	for _, text := range []string{"set pin 482913", "a...[3 bytes] and more", "two\nlines of it", "x...[2 bytes]"} {
		for limit := range clip.Limit(8) {
			want := catalog.Clipped{Kept: text[:limit], Bytes: len(text)}
			if old, cut := catalog.ParseClipped(text); cut {
				want = catalog.Clipped{Kept: old.Kept[:min(int(limit), len(old.Kept))], Bytes: old.Bytes}
			}
			left := limit.Text(text)
			if got, cut := ParseClipped(left); left != want.String() || !cut || got != want {
				t.Errorf("%d bytes of %q: got %q and %v, want %q", limit, text, left, got, want)
			}
		}
	}
}
