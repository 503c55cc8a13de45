package simnet

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestConnectionsShareALink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, began := &linkState{rate: 8000}, time.Now() // a byte takes a millisecond
		first, second := l.add("pipeline", 1000), l.add("pipeline", 1000)
		time.Sleep(500 * time.Millisecond)
		beat := l.add("heartbeat", 100)
		for i, want := range map[*byteTransfer]time.Duration{beat: 700, first: 1100, second: 2100} {
			if got := l.forecast(i).Sub(began); got != want*time.Millisecond {
				t.Errorf("a transfer of the %s will end after %s, want %d ms", i.connection, got, want)
			}
		}
		time.Sleep(time.Second)
		l.change(func() { l.cut = true })
		time.Sleep(time.Minute)
		l.change(func() { l.cut = false })
		if first.sent.Sub(began) != 1100*time.Millisecond || l.forecast(second).Sub(began) != time.Minute+2100*time.Millisecond {
			t.Errorf("with a cut, they end after %s and %s", first.sent.Sub(began), l.forecast(second).Sub(began))
		}
	})
}
