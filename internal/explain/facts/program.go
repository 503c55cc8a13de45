package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// IsTest reports whether "raftscope go test" has recorded a run.
func IsTest(v replay.View) bool {
	return v.Timeline().Joined() && slices.ContainsFunc(v.Nodes(), func(node string) bool {
		life := v.Newest(catalog.Node, node)
		return life.Known() && life.Number(catalog.AttrTest) != 0
	})
}

// PanicOf returns the panic in a life of a real server. life may be the zero view.
func PanicOf(life replay.MachineView) (_ catalog.Panic, ok bool) {
	if !life.Known() {
		return catalog.Panic{}, false
	}
	return catalog.ParsePanic(life.Text(catalog.AttrPanic))
}

// ApplyError returns the error that a real server's state machine has returned for a write, or "".
func ApplyError(v replay.View, write replay.MachineView) string {
	if !v.Records().FSMResults {
		return ""
	}
	return write.Text(catalog.AttrResult)
}
