package ndjson_test

import (
	"strings"
	"testing"

	"raftscope/internal/sidejobs/export/ndjson"
)

func TestMisfitsAreCounted(t *testing.T) {
	const start = `{"type":"header"}
{"type":"born","at":5,"machine":"exec#1","to":"start"}
`
	for line, want := range map[string]ndjson.Problem{
		`{"type":"moved","at":5,"machine":"exec#1","from":"start","to":"executed"}`:    {},
		`{"type":"moved","at":4,"machine":"exec#1","from":"start","to":"executed"}`:    {Count: 1, Line: 3, Why: "the time goes back"},
		`{"type":"moved","at":6,"machine":"exec#1","from":"executed","to":"proposed"}`: {Count: 1, Line: 3, Why: "the move does not begin in the state of its operation"},
	} {
		_, summary, err := readAll(strings.NewReader(start + line + "\n" + end))
		must(t, err)
		if summary.Misfits != want {
			t.Errorf("%s: got %+v, want %+v", line, summary.Misfits, want)
		}
	}
}
