package explore

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
)

const validState = `{"format": 1, "seed": 7, "faults": ["all"], "versions": {"raftscope": "v1.0.0"}, "length": 1200000000000, "seed_length": 600000000000,
"shards": 2, "parts": [{"shard": 1, "seeds": 1, "virtual": 5, "clusters": 3, "events": 9, "counts": {"torn-vote": 2}}],
"bugs": [{"name": "torn-vote", "classes": [{"rule": "r", "findings": ["torn-vote"], "seed": 8}],
"specimens": [{"seed": 8, "trial": 1, "class": {"rule": "r", "findings": ["torn-vote"]}, "sentence": "s", "stage": "shrunk", "original": 4, "commands": 2}]}]}`

// damages turn validState into states that must be refused.
var damages = [][2]string{
	{`"format": 1`, `"format": 2`},
	{`"seed": 7`, `"seed": 18446744073709551615`},
	{`"all"`, `"\u001b[2J"`},
	{`v1.0.0`, `\u009b`},
	{`"seed_length": 600000000000`, `"seed_length": 0`},
	{`"shards": 2`, `"shards": 0`},
	{`"shards": 2`, `"shards": 2000000000`},
	{`"shard": 1`, `"shard": 2`},
	{`"seeds": 1`, `"seeds": -1`},
	{`"torn-vote": 2`, `"torn-vote": 4`},
	{`"parts": [`, `"parts": [null, `},
	{`"bugs": [`, `"bugs": [null, `},
	{`"specimens": [`, `"specimens": [null, `},
	{`"bugs": [`, `"coverage": "AAAA", "bugs": [`},
	{`torn-vote`, `../../x`},
	{`torn-vote`, `new-x`},
	{`"sentence": "s"`, `"sentence": "\u0007"`},
	{`"shrunk"`, `"running"`},
	{`}]}]}`, `}]`},
}

func TestDamagedStates(t *testing.T) {
	if _, err := parseState([]byte(validState)); err != nil {
		t.Fatal(err)
	}
	for _, d := range damages {
		if _, err := parseState([]byte(strings.ReplaceAll(validState, d[0], d[1]))); err == nil {
			t.Errorf("accepted %s", d[1])
		}
	}
}

// FuzzState checks that a state that is accepted can be merged, printed and saved, and stays in its folder.
func FuzzState(f *testing.F) {
	f.Add(validState)
	for _, d := range damages {
		f.Add(strings.ReplaceAll(validState, d[0], d[1]))
	}
	f.Fuzz(func(t *testing.T, text string) {
		st, err := parseState([]byte(text))
		if err != nil {
			return
		}
		for _, b := range st.Bugs {
			if sp := b.best(); !filepath.IsLocal(b.file()) || !filepath.IsLocal(b.workFile(sp, sp.Stage)) {
				t.Errorf("%q leaves the folder", b.Name)
			}
		}
		st.summary("dir", false)
		m := &stateMerger{splits: map[int][]*shardProgress{}}
		if err := m.add("dir", st); err != nil {
			t.Fatal(err)
		}
		merged, err := m.finish()
		if err != nil {
			t.Fatal(err)
		}
		if sum := merged.summary("dir", false); sum.Virtual < 0 || sum.Events < 0 || sum.SeedsPlanned < 0 {
			t.Errorf("%+v", sum)
		}
		data, err := json.Marshal(merged)
		if err == nil {
			_, err = parseState(data)
		}
		if err != nil {
			t.Error(err)
		}
	})
}
