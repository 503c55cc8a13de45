package random

var tornFamily = Family{
	Name: "torn", Doc: "appends that store only the first entries of a batch",
	actions: []action{
		{weight: 2, do: (*trial).tearBatch}, // tear a batch
	},
}

// tearBatch makes one of the next appends store only some entries. It sends enough writes at once to fill a batch.
func (t *trial) tearBatch() {
	// The first write of a burst usually gets an append of its own.
	t.do("fail append %s wrote=%d %scount=1", t.disks(), pick(t.rnd, 1, 1, 2, 3), t.one("", "skip=1 ", "skip=1 "))
	t.writeOn(t.leader(), batch, false)
}
