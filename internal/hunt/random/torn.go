package random

func tornFamily() family {
	return family{
		name: "torn", doc: "appends that store only the first entries of a batch",
		actions: []action{
			{name: "tear a batch", weight: 1, do: (*trial).tearBatch},
			{name: "tear a batch and crash", weight: 1, do: (*trial).tearAndCrash},
		},
	}
}

// tearBatch makes one of the next appends store only some entries. It sends enough writes at once to fill a batch.
func (t *trial) tearBatch() {
	// The first write of a burst usually gets an append of its own.
	t.do("fail append %s wrote=%d %scount=1", t.disks(), pick(t.rnd, 1, 1, 2, 5), t.one("", "skip=1 ", "skip=1 "))
	t.writeOn(t.leader(), 10, false)
}

// tearAndCrash is a power cut in the middle of a batch.
func (t *trial) tearAndCrash() {
	t.tearBatch()
	if t.do("run until kind:append type:fail timeout=1s") {
		t.target = t.view().Timeline().Event(t.view().Events() - 1).Node
		t.on(t.target, "crash %s")
	}
}
