package keys

import "testing"

var sample = []Map{
	{Name: "time", Bindings: []Binding{
		{Verb: "step", Keys: []string{"s"}, Help: "to the next visible instant"},
		{Verb: "page", Keys: []string{"pgdown", "ctrl+d", "shift+left"}, Help: "a page down"},
		{Verb: "bar", Keys: []string{"|", "`"}, Help: "a <b> | *c*"},
	}},
	{Name: "without any"},
	{Name: "looking", Bindings: []Binding{{Verb: "up", Keys: []string{"k", "up", "u"}, Help: "up"}}},
}

func TestText(t *testing.T) {
	const want = `time
  s                    to the
                       next
                       visible
                       instant
  PgDn ctrl+d shift+←  a page
                       down
  | ` + "`" + `                  a <b> |
                       *c*

looking
  k ↑ u                up
`
	if got := Text(31, sample...); got != want {
		t.Errorf("got\n%s\nexpected\n%s", got, want)
	}
}
