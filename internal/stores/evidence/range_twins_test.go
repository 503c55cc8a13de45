package evidence_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/stores/evidence"
)

// changed gives entries other contents, as damage does. No two servers get the same.
func changed(indexes ...uint64) option {
	return func(s *evidence.Store) {
		for _, index := range indexes {
			contents(index, "damaged on "+s.Path)(s)
		}
	}
}

func TestDamagedValues(t *testing.T) {
	const log = "1 2x19"
	intact := func(name string, config []evidence.Member) *evidence.Store { return store(name, config, log) }
	same := func(s *evidence.Store) { contents(4, "other")(s) }
	for name, c := range map[string]struct {
		stores   []*evidence.Store
		findings []string // how the first ones begin
		choices  string   // what the remedy offers
		avoided  string   // the servers that are never recommended
	}{
		"the first of three": {
			[]*evidence.Store{store("a", three, log, changed(4)), intact("b", three), intact("c", three)},
			[]string{"a has other contents than b and c in entry 4,"}, "<b c>", "a",
		},
		"the last of three, in eight entries": {
			[]*evidence.Store{intact("a", three), intact("b", three), store("c", three, log, changed(3, 5, 6, 7, 8, 12, 19, 20))},
			[]string{"c has other contents than a and b in entries 3, 5–8, 12 and 19–20,"}, "<a b>", "c",
		},
		"the longest log": {
			[]*evidence.Store{intact("a", three), store("b", three, "1 2x21", changed(4)), intact("c", three)},
			[]string{"b has other contents than a and c in entry 4,"}, "<a c>", "b",
		},
		"two of five": {
			[]*evidence.Store{store("a", five, log, changed(4, 5)), intact("b", five), store("c", five, log, changed(5, 9)), intact("d", five), intact("e", five)},
			[]string{"a has other contents than b, d and e in entries 4–5,", "c has other contents than b, d and e in entries 5 and 9,"}, "<b d e>", "a c",
		},
		"a server that lacks a change of members": {
			[]*evidence.Store{store("a", five, "1 2x9", changed(4)), store("b", five, log, configured(15, three)), store("c", five, log, configured(15, three))},
			[]string{"a has other contents than b and c in entry 4,"}, "<b c>", "a",
		},
		"one against one": {
			[]*evidence.Store{store("a", three, log, changed(4, 9)), intact("b", three)},
			[]string{"a and b have different contents in entries 4 and 9,"}, "<a> or <b>", "a b",
		},
		"two against two": {
			[]*evidence.Store{store("a", five, log, same), intact("b", five), store("c", five, log, same), intact("d", five)},
			[]string{"a and c have other contents than b and d in entry 4,"}, "<a c> or <b d>", "a b c d",
		},
		"the third is behind": {
			[]*evidence.Store{store("a", three, "1 2"), store("b", three, log, changed(4)), intact("c", three)},
			[]string{"b and c have different contents in entry 4,"}, "<b> or <c> or <a>", "b c",
		},
		"the third has a snapshot": {
			[]*evidence.Store{store("a", three, log, snapshot(10, 2), from(11)), store("b", three, log, changed(4, 5)), intact("c", three)},
			[]string{"b and c have different contents in entries 4–5,"}, "", "b c",
		},
	} {
		t.Run(name, func(t *testing.T) {
			files := cluster(c.stores...)
			for i, want := range c.findings {
				if f := files.Findings[i]; !strings.HasPrefix(f.Text, want) || !strings.Contains(f.More, "damaged") {
					t.Errorf("got %q %q, expected %q, and damage as a cause", f.Text, f.More, want)
				}
			}

			r, choices := predicted(t, files, ""), ""
			if r.Withheld() != "" {
				choices = r.Remedy(func(keep []string) string { return "<" + strings.Join(keep, " ") + ">" })
				choices = choices[strings.Index(choices, "<"):]
			}
			if choices != c.choices {
				t.Errorf("the remedy offers %q, expected %q:\n%s", choices, c.choices, r.Report(100))
			}

			isAvoided := func(s *evidence.Server) bool { return strings.Contains(c.avoided, s.Name) }
			for _, s := range files.Servers {
				r := predicted(t, files, s.Name)
				recommended := slices.Clone(r.Start)
				for _, choice := range r.Better {
					recommended = append(recommended, choice.Keep...)
				}
				if slices.ContainsFunc(recommended, isAvoided) || (r.Risk != "") != isAvoided(s) {
					t.Errorf("keep %s: expected advice against exactly %s:\n%s", s.Name, c.avoided, r.Report(100))
				}
			}
		})
	}
}

func TestTwinsCountAsOneWrite(t *testing.T) {
	damaged, intact := store("a", three, "1 2x5", changed(4)), store("b", three, "1 2x5")
	ofOtherLeader := store("a", three, "1 2x5", changed(4), func(s *evidence.Store) { s.Entries[3].Appended++ })
	for name, c := range map[string]struct {
		stores     []*evidence.Store
		keep, want string
	}{
		"the majority":   {[]*evidence.Store{damaged, intact, store("c", three, "1 2x5")}, "b", "[]"},
		"the minority":   {[]*evidence.Store{damaged, intact, store("c", three, "1 2x5")}, "a", "[4]"},
		"either side":    {[]*evidence.Store{damaged, intact}, "a", "[4]"},
		"neither side":   {[]*evidence.Store{damaged, intact, store("c", three, "1 2x2")}, "c", "[4 5 6]"},
		"another append": {[]*evidence.Store{ofOtherLeader, intact, store("c", three, "1 2x5")}, "b", "[4]"},
	} {
		lost := []uint64{}
		for _, s := range predicted(t, cluster(c.stores...), c.keep).Outcomes[0].Lost {
			for index := s.First; index <= s.Last; index++ {
				lost = append(lost, index)
			}
		}
		if fmt.Sprint(lost) != c.want {
			t.Errorf("%s: loses %v, expected %s", name, lost, c.want)
		}
	}
}

func TestDamagedConfigurationDecidesNoAddress(t *testing.T) {
	wrong := slices.Clone(three)
	wrong[1].Address = "10.0.0.7:8300"
	c := cluster(
		store("a", three[:1], "1 2x9", configured(3, wrong)),
		store("b", three[:1], "1 2x9", configured(3, three)),
		store("c", three[:1], "1 2x9", configured(3, three)),
	)
	if got := predicted(t, c, "").Peers; !slices.Equal(got, three[1:]) {
		t.Errorf("got %v, expected %v", got, three[1:])
	}
}
