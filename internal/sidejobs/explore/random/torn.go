package random

var tornFamily = Family{
	Name: "torn", Doc: "appends that store only the first entries of a batch",
	actions: []faultAction{
		{weight: 2, do: (*trialRunner).tearBatch}, // tear a batch
	},
}

// tearBatch makes one of the next appends store only some entries. It sends enough writes at once to fill a batch.
func (t *trialRunner) tearBatch() {
	// The first write of a burst usually gets an append of its own.
	t.do("fail append %s wrote=%d %scount=1", t.disks(), pick(t.rnd, 1, 1, 2, 3), t.pickWord("", "skip=1 ", "skip=1 "))
	t.writeOn(t.leader(), batch, false)
}
