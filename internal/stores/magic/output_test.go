package magic

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"
)

// reformatted returns some records as jq prints them with -S and with -c, -s or both.
func reformatted(records ...any) [][]byte {
	var compact, indented bytes.Buffer
	for _, record := range records {
		json.NewEncoder(&compact).Encode(record)
		text, _ := json.MarshalIndent(record, "", "  ")
		indented.Write(append(text, '\n'))
	}
	list, _ := json.Marshal(records)
	indentedList, _ := json.MarshalIndent(records, "", "\t")
	return [][]byte{compact.Bytes(), indented.Bytes(), list, indentedList}
}

func TestReformattedExports(t *testing.T) {
	export, err := os.ReadFile("../../../testdata/released/b6274385/cockpit.ndjson")
	if err != nil {
		t.Fatal(err)
	}
	byType := map[any][]any{}
	for line := range bytes.Lines(export) {
		var record map[string]any
		if err := json.Unmarshal(line, &record); err != nil {
			t.Fatal(err)
		}
		byType[record["type"]], byType["all"] = append(byType[record["type"]], record), append(byType["all"], record)
	}
	delete(byType, "end")
	for filter, records := range byType {
		for _, text := range reformatted(records[:min(len(records), 50)]...) {
			if !IsOutput(text) {
				t.Errorf("%s: %.200q is not recognized", filter, text)
			}
		}
	}
}

// An application can use the names of an export too.
func TestLogsAreNoOutput(t *testing.T) {
	logs := [][]byte{
		[]byte(`2025-03-09T10:00:00Z [INFO] audit: {"event":1,"seq":2,"at":3,"type":"x"}`),
		[]byte("at,node,level,text\n1700000000,n1,INFO,raft: election won\n"),
	}
	for _, key := range []string{"@message", "msg", "MESSAGE"} {
		logs = append(logs, reformatted(map[string]any{key: "election won", "event": 1, "seq": 2, "at": 3, "type": "x"})...)
	}
	for _, text := range logs {
		if IsOutput(text) {
			t.Errorf("%q is taken for output", text)
		}
	}
}
