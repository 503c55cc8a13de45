package payload

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
)

var (
	errorType  = reflect.TypeFor[error]()
	errorsType = reflect.TypeFor[[]error]()
)

// libraries never change an error after they have returned it.
var libraries = []string{"errors", "fmt", "strconv", "context", "syscall", "io/fs", "encoding/json", "github.com/pkg/errors"}

// ErrorIn describes an answer that is an error, or a struct with one in an exported field. Otherwise it returns "".
func (m Mode) ErrorIn(answer any) string {
	v := reflect.ValueOf(answer)
	if isError(v) {
		return m.describeError(v)
	}

	if m == Deep {
		v = reflect.Indirect(v)
	}
	if v.Kind() != reflect.Struct {
		return ""
	}
	for i := range v.NumField() {
		if field := v.Field(i); field.Type() == errorType && field.CanInterface() && isError(field.Elem()) {
			return m.describeError(field.Elem())
		}
	}
	return ""
}

func (m Mode) describeError(v reflect.Value) string {
	if message, ok := messageOf(v); ok {
		return cmp.Or(message, "error")
	}
	p := printer{deep: m == Deep}
	p.dynamic(v)
	return p.String()
}

// isError reports whether a value is an error. A nil pointer is none, and neither is a struct that embeds a nil error.
// Behind a pointer, that field is not safe to read, so it may be nil.
func isError(v reflect.Value) bool {
	if !v.IsValid() || !v.Type().Implements(errorType) {
		return false
	}

	switch v.Kind() {
	case reflect.Pointer:
		return !v.IsNil() && (embeddedError(v.Type().Elem()) < 0 || isLibraryError(v))
	case reflect.Struct:
		i := embeddedError(v.Type())
		return i < 0 || !v.Field(i).IsNil()
	}
	return true
}

// embeddedError returns the number of the field in which a struct embeds the interface error, or -1.
func embeddedError(t reflect.Type) int {
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if field := t.Field(i); field.Anonymous && field.Type == errorType {
			return i
		}
	}
	return -1
}

// isLibraryError reports whether a value points to an error of the libraries.
func isLibraryError(v reflect.Value) bool {
	if v.Kind() != reflect.Pointer || v.IsNil() || !v.Type().Implements(errorType) {
		return false
	}
	target := v.Type().Elem()
	return target.Kind() == reflect.Struct && slices.Contains(libraries, target.PkgPath())
}

// messageOf returns the text of an error, unless that takes a call of the user's code.
func messageOf(v reflect.Value) (_ string, ok bool) {
	if message, ok := storedMessage(v); ok {
		return message, true
	}
	if !isLibraryChain(v, depthMax) || !v.CanInterface() {
		return "", false
	}

	defer func() { _ = recover() }() // a literal can lack a field that Error needs
	return v.Interface().(error).Error(), true
}

// isLibraryChain reports whether an error and all that it wraps, up to some depth, come from the libraries.
func isLibraryChain(v reflect.Value, depth int) bool {
	if isLibraryError(v) {
		v = v.Elem()
	} else if !isError(v) || !slices.Contains(libraries, v.Type().PkgPath()) {
		return false
	}

	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		switch field := v.Field(i); field.Type() {
		case errorsType:
			return false
		case errorType:
			if !field.IsNil() && (depth == 0 || !isLibraryChain(field.Elem(), depth-1)) {
				return false
			}
		}
	}
	return true
}

// storedMessage returns the text of an error from errors.New, fmt.Errorf, or errors.Join of such errors. It also works in an
// unexported field, whose methods reflection cannot call.
func storedMessage(v reflect.Value) (_ string, ok bool) {
	if !isLibraryError(v) || v.Elem().NumField() == 0 {
		return "", false
	}

	first := v.Elem().Field(0)
	switch name := v.Type().Elem().Field(0).Name; {
	case first.Kind() == reflect.String && (name == "s" || name == "msg"):
		return first.String(), true
	case first.Type() == errorsType:
		return joinedMessage(first)
	}
	return "", false
}

// joinedMessage stops once it has enough text, because joined errors can share their parts.
func joinedMessage(errs reflect.Value) (_ string, ok bool) {
	var all strings.Builder
	for i := 0; i < errs.Len() && all.Len() < answerMax; i++ {
		message, ok := storedMessage(errs.Index(i).Elem())
		if !ok {
			return "", false
		}
		if i > 0 {
			all.WriteString("; ")
		}
		all.WriteString(message)
	}
	return all.String(), true
}
