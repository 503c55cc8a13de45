package join

import "testing"

func TestThin(t *testing.T) {
	w, n1, n2, n3 := three(t, 5*sec)
	n2.ahead, n2.drift, n3.ahead, n3.drift = 500*us, 0, 0, 0
	w.lead(n1, 2, 20*ms, 4900*ms, 5*ms, n2, n3)
	got := w.verify(open(t, w.files()...))
	if got.missed > 0 || len(got.linked) < 1000 {
		t.Error(len(got.linked), got.missed, got.idle, got.off, got.endings())
	}
}
