package debugger

import (
	"slices"
	"sync"

	"raftscope/replay/save"
)

// receiptCache says what some bytes contain, so that a [SaveCheck] need not decode a file that the cockpit has written or opened. They know
// no paths, sizes or times: a file with one changed byte has no receipt. Any goroutine may use them.
type receiptCache struct {
	bySum sync.Map // of receipt
}

// fileReceipt has the number of the last event of each branch in a file, by save.Branch.Serial.
type fileReceipt map[int64]uint64

// add notes that a file has all events of an investigation. If it cannot read the file, a SaveCheck decodes that.
func (all *receiptCache) add(file *save.File, work save.Investigation) {
	r := fileReceipt{}
	for _, b := range work.Branches {
		if b.Serial != 0 {
			r[b.Serial] = b.End.Seq
		}
	}

	if sum, err := file.Sum(); err == nil {
		all.bySum.Store(sum, r)
	}
}

// addDraft is add for a file that nobody else knows yet.
func (all *receiptCache) addDraft(draft string, work save.Investigation) {
	if file, err := save.Open(draft); err == nil {
		defer file.Close()
		all.add(file, work)
	}
}

// of reads all bytes of a file, and returns their receipt, or nil.
func (all *receiptCache) of(file *save.File) fileReceipt {
	sum, err := file.Sum()
	if r, ok := all.bySum.Load(sum); ok && err == nil {
		return r.(fileReceipt)
	}
	return nil
}

// cover reports whether the file at a path has a receipt for all events of an investigation.
func (all *receiptCache) cover(path string, work save.Investigation) bool {
	file, err := save.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()

	isMissing := func(b save.Branch) bool { return !b.HasEvents() }
	_, complete := all.of(file).has(slices.DeleteFunc(slices.Clone(work.Branches), isMissing))
	return complete
}

// has is save.File.Has, but does not notice that a branch has repeated the events of another one. complete means that the file
// has all that is wanted.
func (r fileReceipt) has(wanted []save.Branch) (last []uint64, complete bool) {
	complete = true
	for _, b := range wanted {
		last = append(last, min(r[b.Serial], b.End.Seq))
		complete = complete && r[b.Serial] >= b.End.Seq
	}
	return last, complete
}
