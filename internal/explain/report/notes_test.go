package report

import (
	"strings"
	"testing"
)

func TestNotesStayText(t *testing.T) {
	long := strings.Repeat("word ", 2*textMax) + "http://a.example/" + strings.Repeat("x", 2*textMax)
	for text, want := range map[string]string{
		"# big":                   "`#` big",
		"a\n\n## b\n===":          "a `##` b ===",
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
		"ask @all, see #12":       "ask `@all`, see `#12`",
		long:                      strings.Replace(long, "http", "`http", 1) + "`",
	} {
		var b strings.Builder
		writeNotes(&b, []Note{{Text: text, Clock: "1.000 s"}})
		if want := "\n### Note 1, at 1.000 s\n\n" + want + "\n"; b.String() != want {
			t.Errorf("%.40q gives %.200q, want %.200q", text, b.String(), want)
		}
	}
}
