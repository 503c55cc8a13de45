package scenario

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// kept are lines that people may have in their chats. They must always mean the same. Never update them.
var kept = []struct{ line, text string }{
	{"rs1.AA7q7xI0q83QAcKlGwA",
		"cluster\nrun until leader"},
	{"rs1.ACm23BI0q83QAYKZCTbLnEhDDBHaUWPGwdDUAAp0jE0MFGBBYGSSAQA",
		"cluster seed=7\nrun until leader\nwrite leader set x 1\n12*step 1\ncut n3 | n1 n2\n@1500000000,340 advance 24h"},
	{"rs1.ACvEmRI0q83QAUI3E1uVgVbOchlpORgaGBjoGIISMCQ_GWuZKFgrHF4JAA",
		"cluster nodes=5 disk-mode=pipelined\nclient rate=100\n2*@1000,1 run\nnote 3*4 ; é"},
}

func TestVersion1(t *testing.T) {
	if sum := fmt.Sprintf("%x", sha256.Sum256([]byte(dictionary)))[:16]; sum != "6672f828637d4e3c" {
		t.Errorf("the dictionary has changed, to the hash %s. That breaks all lines that were ever shared", sum)
	}
	for _, c := range kept {
		if got := parseShared(t, c.line).text(); got != c.text {
			t.Errorf("%s: got\n%s\nexpected\n%s", c.line, got, c.text)
		}
	}
}

func TestIsLine(t *testing.T) {
	for word, want := range map[string]bool{
		kept[0].line: true, "rs1.": true, "rs2.abc": true, "rs1.a b": true,
		"": false, "rs1": false, "rs.abc": false, "truncation": false, "rs1.txt": false, "rs2.old.rsc": false, "./rs1.abc": false,
	} {
		if IsShareLine(word) != want {
			t.Errorf("%q: got %v", word, !want)
		}
	}
}

func withText(text string) string { return packedToken{text: text}.word() }

// checkError checks that an error is one short line that is safe to print.
func checkError(t *testing.T, err error) {
	t.Helper()
	if text := err.Error(); text != human.Clean(text) || len([]rune(text)) > 800 {
		t.Errorf("the error is %q", text)
	}
}

func TestBadLines(t *testing.T) {
	tier.Slow(t)
	good := kept[1].line
	for _, c := range []struct{ line, want string }{
		{"", `begins with "rs1."`},
		{"https://example.com/\x1b[2J", `begins with "rs1."`},
		{"rs2." + good[4:], "the version of raftscope that made it"},
		{"rs1.SGVsbG8sIHdvcmxk", "damaged"},
		{good + ".", "'.' as character"},
		{good[:9] + "\x1b" + good[9:], `'\x1b' as character 10`},
		{good + "AAAA", "damaged"},
		{SharePrefix + strings.Repeat("A", 1<<20), "more than 2000 characters"},
		{seal(nil), "damaged"},
		{seal([]byte("1234\x01\xff\xff")), "damaged"},
		{withText(strings.Repeat("\n", 1<<20)), "unpacks to more than 256 KiB"},
		{packedToken{text: "cluster", events: 1 << 63}.word(), "more than 1000000 events"},
		{withText("step 1"), "expected a cluster"},
		{withText("cluster nodes=1000"), "expected a cluster"},
		{withText("cluster\n99999999999999999999999*step 1"), "expected a count from 1 to 100000"},
		{withText("cluster\n0*step 1"), "expected a count"},
		{withText("cluster" + strings.Repeat("\n100000*step 1", 2)), "more than 100000 commands"},
		{withText("cluster\n100*write n1 append x " + strings.Repeat("a", 1000) + " x100"), "writes more than 8 MiB"},
		{withText("cluster\n@-1,1 step 1"), "expected a command"},
		{withText("cluster\nforge n1 from=/etc/passwd"), "may not read your files"},
		{withText("cluster\nstep ; forge n1 from=x"), "exactly one command"},
		{withText("cluster\n\nstep"), "exactly one command"},
		{withText("cluster\nexpect leader"), "never shares"},
		{withText("cluster\nprint events"), "never shares"},
		{withText("cluster\ncluster"), "never shares"},
		{withText("cluster\nsave story.txt"), "expected a command"},
		{withText("cluster\ncrash n4"), "n4"},
		{withText("cluster\nnote \x1b]0;hello\a"), "control character"},
	} {
		var err error
		if n := heaptest.Allocated(func() { _, err = ParseShareLine(c.line) }); n > 4<<20 {
			t.Errorf("%.40q: allocated %d bytes", c.line, n)
		}
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.40q: got %v, expected %q", c.line, err, c.want)
			continue
		}
		t.Log(err)
		checkError(t, err)
	}
}

func TestEveryCutAndTypo(t *testing.T) {
	good := kept[1].line
	for i := len(SharePrefix); i < len(good); i++ {
		if _, err := ParseShareLine(good[:i]); err == nil || !strings.Contains(err.Error(), "looks cut off") {
			t.Errorf("cut after %d characters: %v", i, err)
		}
		for _, typo := range []string{"A", "x", "_"} {
			if _, err := ParseShareLine(good[:i] + typo + good[i+1:]); err == nil && typo != good[i:i+1] {
				t.Errorf("%s as character %d is accepted", typo, i+1)
			}
		}
	}
}

// checkLine checks that a line is refused, or that it is harmless.
func checkLine(t *testing.T, line string) {
	s, err := ParseShareLine(line)
	if err != nil {
		checkError(t, err)
		return
	}
	for _, c := range s.commands { // the cluster's process gets them as text
		again := grammar.Recorded(c.String())
		if again == nil || len(grammar.FilesRead([]grammar.Command{again})) > 0 {
			t.Errorf("accepted %q", c)
		}
	}
	for _, line := range s.Commands() {
		if line != human.Clean(line) {
			t.Errorf("shows %q", line)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, c := range kept {
		body, _ := unseal(c.line)
		f.Add([]byte(c.line))
		f.Add(body)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		checkLine(t, string(data))
		checkLine(t, seal(data)) // gets past the checksum
	})
}

func FuzzText(f *testing.F) {
	for _, c := range kept {
		f.Add(c.text)
	}
	for line := range strings.Lines(dictionary) {
		f.Add("cluster\n" + line)
	}
	f.Fuzz(func(t *testing.T, text string) { checkLine(t, withText(text)) })
}

// A scenario needs quotes for these values, but a line has its commands as they were recorded.
func TestCommandsAreLiteral(t *testing.T) {
	const commands = "write n1 set x wait\nwrite n1 set e\u0301 “a”"
	s, err := ParseShareLine(withText("cluster\n" + commands))
	if err != nil || strings.Join(s.Commands(), "\n") != commands {
		t.Errorf("got %v, %v", s, err)
	}
}
