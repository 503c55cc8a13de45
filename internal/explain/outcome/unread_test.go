//go:build slow

package outcome

import (
	"errors"
	"strings"
	"testing"

	"raftscope/internal/servers/payload"
)

func TestUnread(t *testing.T) {
	for _, c := range []struct {
		answer any
		want   string
	}{
		{nil, ""},
		{`"<b>`, ""},
		{strings.Repeat("<b>", 200), ""},
		{[3]any{make(<-chan int), func() {}, errors.New("<nil>")}, ""},
		{new(int), "<*int>"},
		{[3]any{`<a>\`, make(chan int), []int{1}}, "<[]int of 1>"},
	} {
		on, _ := payload.On.Answer(7, c.answer)
		deep, _ := payload.Deep.Answer(7, c.answer)
		if unreadIn(on) != c.want || unreadIn(deep) != "" {
			t.Errorf("%s: got %q, want %q. Deep leaves %q", on, unreadIn(on), c.want, unreadIn(deep))
		}
	}
}
