package app

import (
	"container/list"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// walkContainer adds the elements of a container, but not its shape. That depends on the order of insertions, which Restore changes.
func (w *stateWalker) walkContainer(v reflect.Value, l *typeLayout) {
	switch l.form {
	case syncMap:
		v.Addr().Interface().(*sync.Map).Range(func(key, value any) bool {
			w.element(w.pushKey(reflect.ValueOf(key)), reflect.ValueOf(&value).Elem())
			return !w.full()
		})
	case linkedList:
		for i, e := 0, v.Addr().Interface().(*list.List).Front(); e != nil && !w.full(); i, e = i+1, e.Next() {
			w.element(w.pushIndex(i), reflect.ValueOf(&e.Value).Elem())
		}
	case bTree:
		each := v.Addr().MethodByName("Scan")
		if !each.IsValid() {
			each = v.Addr().MethodByName("Ascend")
		}
		w.iterate(v, each, true)
	case radixTree:
		w.walkRadix(v, v.Addr())
	case memDB: // its root is an unsafe.Pointer, but a read transaction has it with a type
		txn := v.Addr().MethodByName("Txn").Call([]reflect.Value{reflect.ValueOf(false)})[0]
		w.walkRadix(v, exported(txn.Elem().FieldByName("rootTxn")))
	case listNode:
		w.walkList(v, l)
	case binaryNode:
		w.walkInOrder(v, l, new(int))
	case treeNode:
		w.trees++
		w.walkStruct(v, l)
		w.trees--
	}
}

func (w *stateWalker) walkRadix(container, tree reflect.Value) {
	if !tree.IsValid() {
		w.noteHandle(container)
	} else if root := tree.MethodByName("Root").Call(nil)[0]; !root.IsNil() {
		w.iterate(container, root.MethodByName("Walk"), false)
	}
}

// iterate calls a library's method, whose callback takes an item, or a key and a value, and returns proceed to get more.
func (w *stateWalker) iterate(container, each reflect.Value, proceed bool) {
	if !each.IsValid() || each.Type().NumIn() != 1 {
		w.noteHandle(container) // an unknown release of the library
		return
	}
	i := 0
	each.Call([]reflect.Value{reflect.MakeFunc(each.Type().In(0), func(args []reflect.Value) []reflect.Value {
		if len(args) == 2 {
			w.element(w.pushKey(args[0]), args[1])
		} else {
			w.element(w.pushIndex(i), args[0])
		}
		i++
		return []reflect.Value{reflect.ValueOf(proceed != w.full())}
	})})
}

func (w *stateWalker) walkList(node reflect.Value, l *typeLayout) {
	var entered []typedPointer
	end := w.pushIndex(0)
	for {
		before := len(w.fields) + len(w.aside)
		w.walkStruct(node, l)
		w.endElement(end, before)
		next := fieldOf(node, l.right)
		if next.Kind() != reflect.Pointer && next.Len() > 0 {
			next = next.Index(0) // the lowest level of a skip list has all nodes
		}
		w.pushIndex(len(entered) + 1)
		if next.Kind() != reflect.Pointer || next.IsNil() || w.full() || !w.enter(next) {
			break
		}
		node, entered = next.Elem(), append(entered, pointerOf(next))
	}
	w.path = w.path[:end]
	for _, p := range entered {
		delete(w.open, p)
	}
}

func (w *stateWalker) walkInOrder(node reflect.Value, l *typeLayout, count *int) {
	descend := func(link int) {
		child := fieldOf(node, link)
		if _, open := w.open[pointerOf(child)]; !child.IsNil() && !open && !w.full() && w.enter(child) {
			w.walkInOrder(child.Elem(), l, count)
			delete(w.open, pointerOf(child))
		}
	}
	descend(l.left)
	end, before := len(w.path), len(w.fields)+len(w.aside)
	if l.key >= 0 {
		w.pushKey(fieldOf(node, l.key))
	} else {
		w.pushIndex(*count)
	}
	*count++
	w.trees++ // a node may count those below it
	w.walkStruct(node, l)
	w.trees--
	w.endElement(end, before)
	descend(l.right)
}

// isGraph reports whether the elements of a collection can point to each other.
func (w *stateWalker) isGraph(v reflect.Value) bool {
	t := v.Type().Elem()
	return t.Kind() == reflect.Pointer && w.layout(t.Elem()).recursive
}

// walkGraph opens all elements before it reads one. So each is read once, and not along every path to it.
func (w *stateWalker) walkGraph(v reflect.Value) {
	type vertex struct {
		path    string
		pointer reflect.Value
		opened  bool
	}
	var all []vertex
	end := len(w.path)
	for key, p := range v.Seq2() {
		if w.steps++; w.full() {
			return
		}
		w.pushKey(key)
		all = append(all, vertex{path: string(w.path), pointer: p})
		w.bytes, w.path = w.bytes+len(w.path), w.path[:end]
	}
	slices.SortFunc(all, func(a, b vertex) int { return strings.Compare(a.path, b.path) })
	for i, x := range all {
		if _, open := w.open[pointerOf(x.pointer)]; !open && !x.pointer.IsNil() {
			w.open[pointerOf(x.pointer)], all[i].opened = x.path, true
		}
	}
	for _, x := range all {
		if w.path = append(w.path[:0], x.path...); x.opened {
			w.element(end, x.pointer.Elem())
		} else {
			w.element(end, x.pointer)
		}
	}
	for _, x := range all {
		if x.opened {
			delete(w.open, pointerOf(x.pointer))
		}
	}
}
