package cli

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/cli/input"
	"raftscope/internal/testing/tier"
)

// corrections are the only differences from the JSON that a release printed, by release and file.
var corrections = map[string][]string{
	// The replaced entries 2..4 are still in n1's store. Entry 1 was compacted.
	firstRelease + " snapshot-install.logs": {"[0].log has 4 items, not 1", "[0].views.store.first is 2, not 15"},
	// A violation has the time of the instant that shows it, not that of the next one.
	firstRelease + " stuck-follower.check": {".violations[0].at is 3827499409, not 3828783490", ".violations[0].seq is 930, not 933"},
	// A recording ends with its last advance, not at its last event, so an open machine has run for longer.
	secondRelease + " cockpit.tree": {".children[0].children[0].children[1].children[0].children[0].took is 2003656853, not 1998272411"},
	// The liveness rules are newer, and cannot be decided here.
	firstRelease + " figure8-overwritten.check": {".undecided has 2 items, not 1"},
	// Waits for a follower are followed to their roots, so two more causes have a share: n3's process and CommitTimeout.
	// The bars of a histogram reach the p99.
	secondRelease + " merged.slow":  {".histogram has 7 items, not 6", ".waits has 17 items, not 15"},
	secondRelease + " servers.slow": {".histogram has 7 items, not 6", ".waits has 17 items, not 15"},
	// A reason says FSM, like the manual.
	secondRelease + " http-dump-n1.check": {".undecided[2]" + rewordedReason},
	secondRelease + " merged.check":       {".undecided[1]" + rewordedReason},
	secondRelease + " servers.check":      {".undecided[1]" + rewordedReason},
}

const rewordedReason = ".reason is real servers do not record what is in their FSMs, not real servers do not record what is in their state machines"

// prose are the fields with sentences for people. They must stay, but their words may change.
var prose = []string{"doc", "needs", "beyond", "source", "sentence"}

// advice are the fields of a kind that say what the shipped scenarios do not reach. That changes with the scenarios.
var advice = []string{"unreached", "unreachedNext"}

// removed are the fields that the changelog's upgrade steps replace.
var removed = []string{".views.store.durable"}

func TestPromiseJSON(t *testing.T) {
	tier.Slow(t)
	for release, files := range map[string]int{firstRelease: 55, secondRelease: 58} {
		t.Run(release, func(t *testing.T) {
			all := releasedJSON(t, release)
			if len(all) != files {
				t.Fatalf("got %d files, want %d", len(all), files)
			}
			t.Chdir(released(release, "")) // the JSON has paths
			for name, old := range all {
				status, out, errs := command(t, commandOf(name)...)
				broken := strings.HasSuffix(name, ".check") && !strings.Contains(strings.ReplaceAll(old, " ", ""), `"count":0`)
				if status == statusInput || (status != statusOK) != broken {
					t.Errorf("%s: status %d: %s", name, status, errs)
					continue
				}
				got, want := differences("", decodeAll(t, old), decodeAll(t, out)), corrections[release+" "+name]
				if !slices.Equal(got, want) {
					t.Errorf("%s differs in\n%s\nwant\n%s", name, strings.Join(got, "\n"), strings.Join(want, "\n"))
				}
			}
		})
	}
}

func TestPromiseReasonOfUncheckedHistory(t *testing.T) {
	var got struct{ Verdict, Reason string }
	out := succeeds(t, "history", "--json", released(firstRelease, "recordings/figure8-overwritten.rsc"))
	if err := json.Unmarshal([]byte(out), &got); err != nil || got.Verdict != "not checked" || !strings.Contains(got.Reason, "forged") {
		t.Errorf("got %+v, %v", got, err)
	}
}

// releasedJSON returns what a release printed, by names like truncation.logs.
func releasedJSON(t *testing.T, release string) map[string]string {
	// The first release read its recordings from another folder, and the upgrade steps name the state.
	current := strings.NewReplacer(`"orec/`, `"recordings/`, `"durable":`, `"durable":`, `"durable"`, `"stored"`)
	all := map[string]string{}
	for archive := tar.NewReader(gunzipped(t, released(release, "json.tar.gz"))); ; {
		file, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return all
		} else if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(archive)
		if err != nil {
			t.Fatal(err)
		}
		if name, ok := strings.CutSuffix(path.Base(file.Name), ".json"); ok {
			all[name] = current.Replace(string(text))
		}
	}
}

// commandOf returns the command line that printed a file of releasedJSON.
func commandOf(name string) []string {
	run, verb, _ := strings.Cut(name, ".")
	if run != "servers" {
		run = "recordings/" + run + input.RecordingEnd
	}
	switch {
	case name == "kinds":
		return []string{"kinds", "--json"}
	case name == "rules":
		return []string{"check", "--rules", "--json"}
	case verb == "tree":
		return []string{verb, "--json", run, "exec@1", "--moves"}
	}
	return []string{verb, "--json", run}
}

// decodeAll returns the value in text, or a list if there are several.
func decodeAll(t *testing.T, text string) any {
	var all []any
	in := json.NewDecoder(strings.NewReader(text))
	for in.UseNumber(); in.More(); {
		var v any
		if err := in.Decode(&v); err != nil {
			t.Fatal(err)
		}
		all = append(all, v)
	}
	if len(all) == 1 {
		return all[0]
	}
	return all
}

// differences lists what a program that reads old would miss in now. New fields are no difference.
func differences(at string, old, now any) (all []string) {
	switch old := old.(type) {
	case map[string]any:
		now, _ := now.(map[string]any)
		for _, key := range slices.Sorted(maps.Keys(old)) {
			value, ok := now[key]
			switch {
			case slices.Contains(advice, key), ok && slices.Contains(prose, key):
			case !ok && slices.ContainsFunc(removed, func(field string) bool { return strings.HasSuffix(at+"."+key, field) }):
			case !ok:
				all = append(all, at+"."+key+" is gone")
			default:
				all = append(all, differences(at+"."+key, old[key], value)...)
			}
		}
	case []any:
		now, _ := now.([]any)
		if named := byName(old); named != nil { // kinds, states and rules can be added anywhere
			return differences(at, named, byName(now))
		}
		if strings.HasSuffix(at, ".next") { // and so can the moves of a state
			now = slices.DeleteFunc(now, func(state any) bool { return !slices.Contains(old, state) })
		}
		if len(old) != len(now) {
			return []string{fmt.Sprintf("%s has %d items, not %d", at, len(now), len(old))}
		}
		for i := range old {
			all = append(all, differences(fmt.Sprintf("%s[%d]", at, i), old[i], now[i])...)
		}
	default:
		if old != now {
			return []string{fmt.Sprintf("%s is %v, not %v", at, now, old)}
		}
	}
	return all
}

// byName returns the objects of a list by their field name, or nil if they have none.
func byName(list []any) (named map[string]any) {
	for _, item := range list {
		object, _ := item.(map[string]any)
		name, ok := object["name"].(string)
		if !ok {
			return nil
		}
		if named == nil {
			named = map[string]any{}
		}
		named[name] = object
	}
	return named
}
