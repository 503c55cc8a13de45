package serverlog

import "testing"

func TestPipeKeepsTheOrder(t *testing.T) {
	sent, taken := 0, 0
	p := stagePipe[int]{take: func(n *int) {
		if *n != taken {
			t.Errorf("got %d, expected %d", *n, taken)
		}
		taken++
	}}
	defer p.close()

	for _, run := range []int{0, 1, pipeBatchSize, pipeBatchSize + 1, 3 * pipeBatches * pipeBatchSize, 2} {
		for range run {
			*p.next() = sent
			sent++
		}

		p.flush()
		if taken != sent {
			t.Fatalf("%d of %d values are taken", taken, sent)
		}
	}
}
