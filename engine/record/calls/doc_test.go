package calls_test

import (
	"encoding/hex"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	. "raftscope/engine/record/calls"
)

// TestFormatDoc compares the tags and the example in the package's comment with the code.
func TestFormatDoc(t *testing.T) {
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	want := func(text string) {
		if !strings.Contains(string(doc), text) {
			t.Errorf("doc.go lacks\n%s", text)
		}
	}

	head := len(encode(&Batch{}))
	for _, r := range everything().Records {
		tag := encode(&Batch{Records: []Record{{0, r.Call}}})[head+1]
		want(fmt.Sprintf("//   - %d %s: ", tag, reflect.TypeOf(r.Call).Name()))
	}

	example := Magic + string(encode(&Batch{Until: 200,
		Server: Server{ID: "a", Address: "a:1"}, Life: 7, Number: 1, At: 100, Wall: time.Unix(0, 0), State: State{Role: Leader, Term: 2, Leader: "a"},
		Records: []Record{{110, Store{1, []Entry{{Position: Position{2, 5}, Size: 3}}}}, {150, Done{Op: 1}}},
	}))
	var lines strings.Builder
	for line := range slices.Chunk([]byte(example), 32) {
		lines.WriteString("//\t" + hex.EncodeToString(line) + "\n")
	}
	want("//\n" + lines.String() + "package calls")
}
