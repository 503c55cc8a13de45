package human_test

import (
	"testing"

	"raftscope/internal/base/human"
)

// same checks pairs of what a function returned, and what it should return.
func same(t *testing.T, pairs [][2]string) {
	t.Helper()
	for _, pair := range pairs {
		if pair[0] != pair[1] {
			t.Errorf("got %q, want %q", pair[0], pair[1])
		}
	}
}

func TestNumbers(t *testing.T) {
	same(t, [][2]string{
		{human.Plural(1, "entry"), "1 entry"}, {human.Plural(0, "key"), "0 keys"}, {human.Plural(uint64(12345), "entry"), "12345 entries"},
		{human.Count(1, "entry"), "1 entry"}, {human.Count(1234567, "entry"), "1,234,567 entries"},
		{human.Thousands(999), "999"}, {human.Thousands(-123456), "-123,456"},
		{human.Times(1), "once"}, {human.Times(2), "twice"}, {human.Times(1000), "1,000 times"},
		{human.Pick(0, "is", "are"), "are"}, {human.Pick(1, "is", "are"), "is"},
		{human.Bytes(1023), "1023 B"}, {human.Bytes(1536), "1.5 KiB"}, {human.Bytes(400 << 20), "400 MiB"}, {human.Bytes(1 << 50), "1024 TiB"},
	})
}

func TestSentences(t *testing.T) {
	same(t, [][2]string{
		{human.Capital(""), ""}, {human.Capital("élan"), "Élan"},
		{human.Sentence(""), ""}, {human.Sentence("it is"), "it is."}, {human.Sentence("it is."), "it is."},
		{human.JoinAnd([]string{"a", "b", "c"}), "a, b and c"}, {human.Clip("grüße", 3), "grü…"}, {human.Clip("grüße", 5), "grüße"},
	})
}

func TestMargins(t *testing.T) {
	same(t, [][2]string{
		{human.Indent("# ", "it took 13 ms in all", 12), "# it took\n# 13 ms in\n# all\n"},
		{human.Hang("✓ ", "one two three", 9), "✓ one two\n  three\n"},
		{human.Hang("name  ", "", 20), "name\n"},
		{human.Hang("wide ", "ab", 0), "wide a\n     b\n"},
	})
}

func TestTable(t *testing.T) {
	table := human.Table{Margin: "> ", Right: []bool{2: true}}
	table.Add("node", "", "took", "why", "")
	table.AddLine("a line that is wider than its column")
	table.Add("nö", "", "7", "", "!")
	full := table.String()
	table.Sparse = true
	same(t, [][2]string{
		{full, "> node  took  why\n> a line that is wider than its column\n> nö       7       !\n"},
		{table.String(), "> node  took\n> a line that is wider than its column\n> nö       7  !\n"},
		{human.Columns("", [][]string{{"a", "b"}, {"long"}}), "a     b\nlong\n"},
	})
}
