package peek

import (
	"reflect"
	"testing"

	"github.com/hashicorp/raft"
)

func TestLayoutOfOtherRafts(t *testing.T) {
	if !raftLayout.hasMembers || !raftLayout.hasProgress {
		t.Errorf("this raft lacks variables: %+v", raftLayout)
	}
	with := func(name string, t reflect.Type) reflect.Type {
		return reflect.StructOf([]reflect.StructField{{Name: name, PkgPath: "raft", Type: t}})
	}
	members, _ := reflect.TypeFor[raft.Raft]().FieldByName("configurations")
	number := reflect.TypeFor[int]()
	for _, other := range []reflect.Type{
		with("other", number),
		with("configurations", reflect.PointerTo(members.Type)),
		with("configurations", with("latest", number)),
		with("leaderState", with("replState", reflect.SliceOf(number))),
		with("leaderState", with("replState", reflect.TypeFor[map[raft.ServerID]*int]())),
	} {
		l := layoutOf(other)
		if _, ok := l.progress(nil, "n1", 1); ok || l.hasMembers {
			t.Errorf("found variables in %s", other)
		}
	}
}
