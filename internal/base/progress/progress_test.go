package progress

import "testing"

func TestMeterHasTheNewestStage(t *testing.T) {
	var m Meter
	ctx := With(t.Context(), &m)
	expect := func(want Reading) {
		t.Helper()
		if got, ok := m.Read(); got != want || ok != (want != Reading{}) {
			t.Errorf("got %+v and %t, want %+v", got, ok, want)
		}
	}

	endOuter := Show(ctx, "outer", func() float64 { return 0.5 })
	take, endInner := Count(ctx, "inner", 4, func([]byte) error { return nil })
	expect(Reading{"inner", 0})
	take([]byte("a"))
	expect(Reading{"inner", 25})
	take([]byte("more than it has said"))
	expect(Reading{"inner", 99})

	endInner()
	expect(Reading{"outer", 50})
	endOuter()
	expect(Reading{})
}
