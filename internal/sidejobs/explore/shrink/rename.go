package shrink

import (
	"reflect"
	"slices"

	"raftscope/replay/grammar"
)

// renamed returns a command with other names for its nodes. Names that are not in the map stay. If a
// new name is empty, the node leaves all lists, and ok is false if the command cannot do without it.
func renamed(cmd grammar.Command, names map[string]string) (_ grammar.Command, ok bool) {
	ok = rename(reflect.ValueOf(&cmd).Elem(), names)
	return cmd, ok
}

// rename walks through a command or a condition. There are over 50 types of them, and all use the same
// few names for fields that hold nodes.
func rename(v reflect.Value, names map[string]string) (ok bool) {
	switch v.Kind() {
	case reflect.Interface:
		if v.IsNil() {
			return true
		}
		inner := reflect.New(v.Elem().Type()).Elem()
		inner.Set(v.Elem())
		ok = rename(inner, names)
		v.Set(inner)
		return ok
	case reflect.Struct:
		ok = true
		for i := range v.NumField() {
			if field := v.Type().Field(i); holdsNodes(v.Type(), field.Name) {
				ok = renameField(v.Field(i), names) && ok
			} else if field.IsExported() {
				ok = rename(v.Field(i), names) && ok
			}
		}
		return ok
	case reflect.Slice:
		ok = true
		if v.Len() > 0 && v.Type().Elem().Kind() == reflect.Struct {
			v.Set(reflect.AppendSlice(reflect.Zero(v.Type()), v)) // other scripts share the old one
			for i := range v.Len() {
				ok = rename(v.Index(i), names) && ok
			}
		}
		return ok
	}
	return true
}

func holdsNodes(of reflect.Type, field string) bool {
	switch field {
	case "Node", "Nodes", "Left", "Right", "Peer", "Peers", "Vote":
		return true
	case "From", "To": // elsewhere, these are paths, indexes and states
		return of == reflect.TypeFor[grammar.OpSelector]() || of == reflect.TypeFor[grammar.Restore]()
	}
	return false
}

func renameField(v reflect.Value, names map[string]string) (ok bool) {
	name := func(old string) string {
		if to, known := names[old]; known {
			return to
		}
		return old
	}
	switch old := v.Interface().(type) {
	case string:
		v.SetString(name(old))
		return old == "" || name(old) != ""
	case []string:
		var left []string
		for _, node := range old {
			if name(node) != "" {
				left = append(left, name(node))
			}
		}
		if slices.IsSorted(old) {
			slices.Sort(left)
		}
		v.Set(reflect.ValueOf(left))
		return len(old) == 0 || len(left) > 0
	}
	return true
}

// mentions reports whether a command is about a node, other than as one of several.
func mentions(cmd grammar.Command, node string) bool {
	_, ok := renamed(cmd, map[string]string{node: ""})
	return !ok
}
