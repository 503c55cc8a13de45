package report

import (
	"strings"
	"testing"
)

func TestNotesStayText(t *testing.T) {
	long := strings.Repeat("word ", 2*textMax) + "http://a.example/" + strings.Repeat("x", 2*textMax)
	for text, want := range map[string]string{
		"# big":                   "<span>#</span> big",
		"a\n\n## b\n===":          "a <span>#</span><span>#</span> b ===",
		"- item":                  `\- item`,
		"+ item":                  `\+ item`,
		"* item":                  `\* item`,
		"---":                     `\---`,
		"> quote":                 `\> quote`,
		"12. step":                `12\. step`,
		"1) step":                 `1\) step`,
		"    code":                "code",
		"```go":                   "\\`\\`\\`go",
		"~~~":                     `\~\~\~`,
		"<details><img src=x>":    `\<details>\<img src=x>`,
		"![a](b.png) [c]: d &lt;": "!\\[a\\](b.png) \\[c\\]: d \\&lt;",
		"ask @all, see #12":       "ask <span>@</span>all, see <span>#</span>12",
		"GH-1 :x: $a$ www.a.b":    "<span>GH-</span>1 <span>:</span>x: <span>$</span>a<span>$</span> <span>www.</span>a.b",
		"lost: 1000000 writes":    "lost: 1000000 writes",
		"<span>#1":                `\<span><span>#</span>1`,
		long:                      strings.Replace(long, ":/", "<span>:/</span>", 1),
	} {
		var b strings.Builder
		writeNotes(&b, []Note{{Text: text, Clock: "1.000 s"}})
		if want := "\n### Note 1, at 1.000 s\n\n" + want + "\n"; b.String() != want {
			t.Errorf("%.40q gives %.200q, want %.200q", text, b.String(), want)
		}
	}
}

func TestTableOfANoteStaysInItsBlock(t *testing.T) {
	var b strings.Builder
	writeNotes(&b, []Note{{Text: "pages", Clock: "1.000 s", Table: "call  what\n```\n# big\n"}})
	if want := "\npages\n\n````text\ncall  what\n```\n# big\n````\n"; !strings.HasSuffix(b.String(), want) {
		t.Errorf("got %q, want %q at its end", b.String(), want)
	}
}
