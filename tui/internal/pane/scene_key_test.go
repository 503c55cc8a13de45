package pane_test

import (
	"reflect"
	"runtime"
	"testing"
	"weak"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// notInSceneKey says why no cached drawing depends on some fields of a scene.
var notInSceneKey = map[string]string{
	"Fork":     "only the timeline shows it, and that is drawn in every frame",
	"Notes":    "the timeline is drawn in every frame, and the recap compares them itself",
	"Lag":      "only the header shows it, and that is drawn in every frame",
	"Breaks":   "only dialogs show them",
	"RealTime": "it only limits how long a pane works",

	"paths":     "it follows from the other fields",
	"disks":     "it follows from the other fields",
	"described": "it follows from the other fields",
	"reason":    "it follows from the other fields",
	"copies":    "it follows from the other fields",
	"verdict":   "it follows from the other fields",
}

func TestSceneKeyCoversEveryField(t *testing.T) {
	examples := []any{scenariotest.Lines(t, "cluster\nadvance 1ms").View(), replay.Filter{Cond: cond.Says{Text: "x"}}}
	for field := range reflect.TypeFor[pane.Scene]().Fields() {
		_, isLeftOut := notInSceneKey[field.Name]
		var s pane.Scene
		before := s.Key()
		isSet := setToExample(reflect.ValueOf(&s).Elem().FieldByIndex(field.Index), examples)

		switch isInKey := s.Key() != before; {
		case isInKey && isLeftOut:
			t.Errorf("the key has Scene.%s. Remove it from notInSceneKey", field.Name)
		case isInKey || isLeftOut:
		case !isSet:
			t.Errorf("cannot set Scene.%s. Add an example, or say in notInSceneKey why the key can ignore it", field.Name)
		default:
			t.Errorf("the key ignores Scene.%s. Add it to SceneKey, or say why not in notInSceneKey", field.Name)
		}
	}
	for name := range notInSceneKey {
		if _, ok := reflect.TypeFor[pane.Scene]().FieldByName(name); !ok {
			t.Errorf("notInSceneKey has %s, but Scene does not", name)
		}
	}
}

// setToExample gives a zero value another one, and reports whether it could. It prefers an example of the same type.
func setToExample(v reflect.Value, examples []any) bool {
	if !v.CanSet() {
		return false
	}
	for _, example := range examples {
		if reflect.TypeOf(example) == v.Type() {
			v.Set(reflect.ValueOf(example))
			return true
		}
	}
	switch kind, of := v.Kind(), v.Type(); {
	case v.CanInt():
		v.SetInt(1)
	case v.CanUint():
		v.SetUint(1)
	case kind == reflect.Bool:
		v.SetBool(true)
	case kind == reflect.String:
		v.SetString("x")
	case kind == reflect.Pointer:
		v.Set(reflect.New(of.Elem()))
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(of, 1, 1))
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(of))
		v.SetMapIndex(reflect.Zero(of.Key()), reflect.Zero(of.Elem()))
	case kind == reflect.Struct:
		return setToExample(v.Field(0), examples)
	default:
		return false
	}
	return true
}

func TestSceneKeyFollowsChangesInPlace(t *testing.T) {
	s := pane.Scene{
		View:     replay.NewTimeline().View(),
		Readings: map[string]facts.TimerReading{"n1": {At: 1}, "n2": {At: 2}},
		Silent:   map[string]sm.Time{"n1": 1},
	}
	for name, change := range map[string]func(){
		"swapped readings":    func() { s.Readings["n1"], s.Readings["n2"] = s.Readings["n2"], s.Readings["n1"] },
		"a later silence":     func() { s.Silent["n1"]++ },
		"time without events": func() { s.View = s.View.Later(s.View.Now() + 1) },
		"another timeline":    func() { s.View = replay.NewTimeline().View().Later(s.View.Now()) },
	} {
		before := s.Key()
		if s.Key() != before {
			t.Fatal("the same scene has two keys")
		}
		if change(); s.Key() == before {
			t.Errorf("the key misses %s", name)
		}
	}
}

func TestSceneKeyKeepsNoTimelineInMemory(t *testing.T) {
	key, timeline := func() (pane.SceneKey, weak.Pointer[replay.Timeline]) {
		v := replay.NewTimeline().View()
		s := pane.Scene{View: v, Last: v, End: v, Traffic: &health.Traffic{View: v}, Source: &pane.SourceAnswer{}}
		s.Source.At = v
		return s.Key(), weak.Make(v.Timeline())
	}()

	runtime.GC()
	if timeline.Value() != nil {
		t.Error("the timeline is still in memory")
	}
	runtime.KeepAlive(key)
}
