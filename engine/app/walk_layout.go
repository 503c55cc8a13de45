package app

import (
	"reflect"
	"slices"
	"strings"
)

// valueForm says how the values of a type are read.
type valueForm uint8

const (
	plain     valueForm = iota // by its kind
	machinery                  // never state: locks, loggers, connections
	handle                     // leads to data outside Go's memory
	instant                    // time.Time
	stringer                   // its String method is canonical, and its fields are not
	atomicValue
	syncMap
	linkedList // container/list
	bTree      // google/btree, tidwall/btree
	radixTree  // hashicorp/go-immutable-radix
	memDB      // hashicorp/go-memdb
	listNode   // of a linked list or skip list that the user wrote
	binaryNode // with fields left and right
	treeNode   // of any other tree
)

// Types and packages are listed by name, so that raftscope need not import them.
var (
	formOfType = map[string]valueForm{
		"time.Time": instant, "sync.Map": syncMap, "container/list.List": linkedList,
		"bytes.Buffer": stringer, "strings.Builder": stringer, "math/big.Int": stringer, "math/big.Rat": stringer, "net.IP": stringer,
		"net/netip.Addr": stringer, "regexp.Regexp": stringer, "time.Location": stringer,
		"os.File": handle, "os.Root": handle, "runtime/cgo.Handle": handle,
		"database/sql.DB": handle, "database/sql.Conn": handle, "database/sql.Tx": handle, "database/sql.Stmt": handle,
		"net.IPNet": plain, "net.IPAddr": plain, "net.TCPAddr": plain, "net.UDPAddr": plain,
		"github.com/hashicorp/raft.Configuration": plain, "github.com/hashicorp/raft.Server": plain, "github.com/hashicorp/raft.Log": plain,
		"github.com/google/btree.BTree": bTree, "github.com/google/btree.BTreeG": bTree,
		"github.com/tidwall/btree.BTreeG": bTree, "github.com/tidwall/btree.Map": bTree,
		"github.com/hashicorp/go-immutable-radix.Tree": radixTree, "github.com/hashicorp/go-immutable-radix/v2.Tree": radixTree,
		"github.com/hashicorp/go-memdb.MemDB": memDB,
	}
	// formOfPackage is for the structs of a package and of those below it. The longest path counts.
	formOfPackage = map[string]valueForm{
		"sync/atomic": atomicValue, "net/url": plain, "net/netip": plain, "net/mail": plain,

		"bufio": machinery, "compress": machinery, "context": machinery, "crypto/tls": machinery, "encoding/gob": machinery,
		"encoding/json": machinery, "expvar": machinery, "log": machinery, "math/rand": machinery, "net": machinery, "os": machinery,
		"reflect": machinery, "sync": machinery, "testing": machinery, "time": machinery, "golang.org/x/sync": machinery, "golang.org/x/time": machinery,
		"github.com/hashicorp/raft": machinery, "github.com/hashicorp/go-hclog": machinery, "github.com/hashicorp/go-msgpack": machinery,
		"github.com/hashicorp/go-metrics": machinery, "github.com/armon/go-metrics": machinery, "github.com/prometheus/client_golang": machinery,
		"go.uber.org/zap": machinery, "github.com/rs/zerolog": machinery, "github.com/sirupsen/logrus": machinery, "github.com/go-logr": machinery,
		"go.opentelemetry.io/otel": machinery, "google.golang.org/grpc": machinery, "google.golang.org/protobuf/internal": machinery,

		"go.etcd.io/bbolt": handle, "github.com/boltdb/bolt": handle, "github.com/dgraph-io/badger": handle,
		"github.com/cockroachdb/pebble": handle, "github.com/syndtr/goleveldb": handle,
	}
	// balancing are the fields with which trees and skip lists keep their shape.
	balancing = []string{"height", "color", "red", "black", "isred", "level"}
)

// typeLayout is what a walker must know about a type.
type typeLayout struct {
	form        valueForm
	members     []structMember // the fields of a struct that hold data
	locks       []int          // its mutexes
	left, right int            // the links of a node. A list only has right
	key         int            // the field that names a node, or -1
	recursive   bool           // a value can lead to others of its type
}

type structMember struct {
	index int
	name  string
}

func layoutOf(t reflect.Type) *typeLayout {
	l := &typeLayout{form: formOf(t), key: -1}
	if l.form != plain || t.Kind() != reflect.Struct {
		return l
	}
	l.recursive = leadsTo(t, t, map[reflect.Type]bool{})
	links := l.findLinks(t)
	balanced := l.form == binaryNode || l.form == listNode && t.Field(l.right).Type.Kind() != reflect.Pointer
	for i := range t.NumField() {
		f := t.Field(i)
		switch name := strings.ToLower(f.Name); {
		case f.Type.PkgPath() == "sync" && strings.HasSuffix(f.Type.Name(), "Mutex"):
			l.locks = append(l.locks, i)
		case name == "_", slices.Contains(links, i):
		case f.Name == "sizeCache", f.Name == "XXX_sizecache": // marshaling a protocol buffer sets them
		case balanced && slices.Contains(balancing, name) && f.Type.Kind() <= reflect.Uint64:
		case t.PkgPath() == "container/list" && f.Name != "Value":
		case l.form == binaryNode && name == "key":
			l.key = i
		default:
			l.members = append(l.members, structMember{i, f.Name})
		}
	}
	return l
}

func formOf(t reflect.Type) valueForm {
	name, _, _ := strings.Cut(t.Name(), "[")
	if f, ok := formOfType[t.PkgPath()+"."+name]; ok {
		return f
	}
	if t.Kind() == reflect.UnsafePointer || t.Kind() == reflect.Uintptr || t.Kind() == reflect.Pointer && strings.HasPrefix(t.Elem().Name(), "_Ctype_") {
		return handle
	}
	for path := t.PkgPath(); path != "" && t.Kind() == reflect.Struct; path = path[:max(0, strings.LastIndexByte(path, '/'))] {
		if f, ok := formOfPackage[path]; ok {
			return f
		}
	}
	return plain
}

// findLinks recognizes the node of a list or tree, and returns the fields that only give it its place.
func (l *typeLayout) findLinks(t reflect.Type) []int {
	if t.PkgPath() == "container/list" {
		return nil // an element outside its list stands for its value
	}
	var left, right, next, back []int
	for i := range t.NumField() {
		to := t.Field(i).Type
		several := to.Kind() == reflect.Slice || to.Kind() == reflect.Array
		if several {
			to = to.Elem()
		}
		switch name := strings.ToLower(t.Field(i).Name); {
		case to != reflect.PointerTo(t):
		case !several && (name == "left" || name == "l"):
			left = append(left, i)
		case !several && (name == "right" || name == "r"):
			right = append(right, i)
		case !several && (name == "prev" || name == "parent" || name == "backward"):
			back = append(back, i)
		case !several && name == "next", name == "forward":
			next = append(next, i)
		case several:
			l.form = treeNode
		}
	}
	switch {
	case len(left) == 1 && len(right) == 1:
		l.form, l.left, l.right = binaryNode, left[0], right[0]
		return slices.Concat(left, right, back)
	case len(next) == 1:
		l.form, l.right = listNode, next[0]
		return slices.Concat(next, back)
	}
	return nil
}

// leadsTo reports whether the parts of a type include target.
func leadsTo(t, target reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[t] || formOf(t) != plain {
		return t == target
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return leadsTo(t.Elem(), target, seen)
	case reflect.Struct:
		for f := range t.Fields() {
			if leadsTo(f.Type, target, seen) {
				return true
			}
		}
	}
	return false
}
