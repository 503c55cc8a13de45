package human

import (
	"strings"
	"testing"
)

func TestShellWord(t *testing.T) {
	for _, c := range []struct{ text, unix, windows string }{
		{`a/run-1.rsc`, `a/run-1.rsc`, `a/run-1.rsc`},
		{``, `''`, `""`},
		{`-a`, `'-a'`, `"-a"`},
		{`C:\RUNNER~1\a.rsc`, `'C:\RUNNER~1\a.rsc'`, `C:\RUNNER~1\a.rsc`},
		{`Jo's & mine`, `'Jo'\''s & mine'`, `"Jo's & mine"`},
		{`my logs\`, `'my logs\'`, `"my logs\\"`},
		{`a"b`, `'a"b'`, `"a""b"`},
		{`a,b`, `a,b`, `"a,b"`},
		{`@a`, `@a`, `"@a"`},
		{`\\host\c$\a`, `'\\host\c$\a'`, `"\\host\c$\a"`},
		{`$(a)'s`, `'$(a)'\''s'`, `'$(a)''s'`},
	} {
		for system, want := range map[string]string{"darwin": c.unix, "windows": c.windows} {
			if got := shellWord(system, c.text); got != want {
				t.Errorf("%s on %s: got %s, want %s", c.text, system, got, want)
			}
		}
	}
}

func TestEndOfInput(t *testing.T) {
	for system, want := range map[string]string{"linux": "Ctrl-D", "darwin": "Ctrl-D", "windows": "Ctrl-Z"} {
		if got := EndOfInput(system); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", system, got, want)
		}
	}
}
