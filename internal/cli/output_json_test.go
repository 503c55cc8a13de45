package cli

import (
	"os"
	"reflect"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/rundiff"
	"raftscope/internal/sidejobs/explore"
	"raftscope/internal/sidejobs/export/ndjson"
	"raftscope/replay"
	"raftscope/replay/dqlite"
	"raftscope/replay/rules"
)

// TestJSONIsDocumented checks that docs/formats/json.md names every field.
func TestJSONIsDocumented(t *testing.T) {
	doc, err := os.ReadFile("../../docs/formats/json.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range []any{infoJSON{}, dqlite.Counts{}, damageJSON{}, replay.EventJSON{}, replay.NodeJSON{}, replay.MembersJSON{}, replay.EntryJSON{}, replay.ViewsJSON{}, replay.RaftViewJSON{},
		replay.StoreViewJSON{}, replay.FSMViewJSON{}, replay.LeaderViewJSON{}, replay.DifferenceJSON{}, history.HistoryJSON{}, history.KeyJSON{}, history.CallJSON{},
		latency.SummaryJSON{}, latency.PartJSON{}, latency.HistogramBar{}, latency.WriteJSON{}, latency.StretchJSON{}, health.LeaderChange{},
		slowJSON{}, phaseJSON{}, periods.TableJSON{}, periods.PeriodJSON{}, periods.EventJSON{}, periods.ErrorCount{}, periods.FollowerLag{},
		health.Incident{}, health.IncidentJSON{},
		tableJSON{}, health.TableJSON{}, health.RowJSON{}, health.SpreadJSON{}, health.RunJSON{}, health.AdvantageJSON{}, health.RunResult{}, outcome.OutcomeJSON{}, outcome.ItemJSON{}, outcome.AnswerCounts{},
		health.MainCause{}, health.CommonCause{},
		rundiff.DiffJSON{}, rundiff.RunJSON{}, rundiff.ListJSON{}, rundiff.PairJSON{}, rundiff.ComparedItem{},
		ndjson.Summary{}, ndjson.Problem{}, mergeJSON{}, replay.Join{}, replay.JoinedServer{}, replay.ServerMark{},
		explore.Summary{}, explore.Spec{}, explore.Gap{}, explore.Bug{}, explore.Class{}, knownbugs.ViolationClass{},
		checkJSON{}, omission.Item{}, rules.Violation{}, rules.Undecided{}, rules.Rule{}} {
		typ := reflect.TypeOf(v)
		for field := range typ.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if field.IsExported() && !field.Anonymous && name != "-" && (name == "" || !strings.Contains(string(doc), "`"+name+"`")) {
				t.Errorf("docs/formats/json.md does not name %s of %s", name, typ.Name())
			}
		}
	}
	_, out, _ := command(t, "tree", "--json", "--moves", keptRecording)
	checkFields(t, string(doc), out)
}

// checkFields checks that a page names the fields in indented JSON.
func checkFields(t *testing.T, doc, out string) {
	t.Helper()
	for line := range strings.SplitSeq(out, "\n") {
		name, _, ok := strings.Cut(strings.TrimLeft(line, ` {"`), `":`)
		if ok && !strings.ContainsAny(name, ` -"`) && !strings.Contains(doc, "`"+name+"`") && !isAttribute(name) {
			t.Errorf("docs/formats/json.md does not name %q", name)
		}
	}
}

// isAttribute reports whether a name is an attribute, which the catalog documents.
func isAttribute(name string) bool {
	return strings.Contains("term commit entries bytes type exec loaded hash told result stored path pipelined fast", name)
}
