//go:build slow

package outcome

import (
	"errors"
	"strings"
	"testing"

	"raftscope/engine/record/payload"
	testtier "raftscope/internal/testing/tier"
)

func TestUnread(t *testing.T) {
	testtier.OneShard(t)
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

func TestUnreadAnswersAreNotAllOK(t *testing.T) {
	testtier.OneShard(t)
	for unread, want := range map[string]string{
		"":             "2 writes: all ok.",
		"<*kv.Result>": "2 writes: 2 ok. The FSM's answers were not fully read.",
	} {
		o := Outcome{Counts: AnswerCounts{OK: 2}, unread: unread}
		if got := o.Totals(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
