package payload

import (
	"cmp"
	"reflect"
	"strings"
)

var (
	errorType  = reflect.TypeFor[error]()
	errorsType = reflect.TypeFor[[]error]()
)

// ErrorIn describes an answer that is an error, or a struct with one in an exported or embedded field. Otherwise it returns "".
//
// Many FSMs return &result{Err: err}, so it also reads such a field through a pointer. Hardly any program changes it later. But if
// one does, the race detector would fail its test because of the recorder. So with -race, only Deep follows the pointer.
func (m Mode) ErrorIn(answer any) string {
	v := reflect.ValueOf(answer)
	if isError(v) {
		return m.describeError(v)
	}

	if m == Deep || !detectsRaces {
		v = reflect.Indirect(v)
	}
	if v.Kind() != reflect.Struct {
		return ""
	}
	for i := range v.NumField() {
		field := v.Field(i)
		if field.Type() != errorType || !(field.CanInterface() || i == embeddedError(v.Type())) {
			continue
		}
		if err := field.Elem(); isError(err) {
			return m.describeError(err)
		}
	}
	return ""
}

func (m Mode) describeError(v reflect.Value) string {
	if message, ok := m.messageOf(v); ok {
		return cmp.Or(message, "error")
	}
	p := valuePrinter{mode: m}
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
	return target.Kind() == reflect.Struct && isLibraryType(target)
}

// messageOf returns the text of an error. Only Deep calls the user's code for that.
func (m Mode) messageOf(v reflect.Value) (_ string, ok bool) {
	if !isError(v) {
		return "", false
	}
	if !v.CanInterface() || !m.mayCall(v, depthMax) {
		return m.storedMessage(v)
	}

	defer func() { _ = recover() }() // a literal can lack a field that Error needs
	return v.Interface().(error).Error(), true
}

// mayCall reports whether the mode allows calls of a value's methods. A library's error calls those of the values in its fields, as
// net.OpError does with Err and Addr. The limit on the depth ends cycles.
func (m Mode) mayCall(v reflect.Value, depth int) bool {
	if !isLibraryType(v.Type()) {
		return m == Deep
	}
	if isLibraryError(v) {
		v = v.Elem()
	}

	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		field := v.Field(i)
		switch {
		case field.Type() == errorsType: // see joinedMessage
			return false
		case field.Kind() == reflect.Interface:
			field = field.Elem()
		case !isError(field):
			continue
		}
		if field.IsValid() && (depth == 0 || !m.mayCall(field, depth-1)) {
			return false
		}
	}
	return true
}

// storedMessage returns the text of an error from errors.New, fmt.Errorf or errors.Join. It also works in an unexported field, whose
// methods reflection cannot call.
func (m Mode) storedMessage(v reflect.Value) (_ string, ok bool) {
	if !isLibraryError(v) || v.Elem().NumField() == 0 {
		return "", false
	}

	first := v.Elem().Field(0)
	switch name := v.Type().Elem().Field(0).Name; {
	case first.Kind() == reflect.String && (name == "s" || name == "msg"):
		return first.String(), true
	case first.Type() != errorsType:
		return "", false
	}

	if v.CanInterface() { // unlike the field, Unwrap gives parts whose methods can be called
		if joined, ok := v.Interface().(interface{ Unwrap() []error }); ok {
			first = reflect.ValueOf(joined.Unwrap())
		}
	}
	return m.joinedMessage(first)
}

// joinedMessage stops once it has enough text, because joined errors can share their parts.
func (m Mode) joinedMessage(errs reflect.Value) (_ string, ok bool) {
	var all strings.Builder
	for i := 0; i < errs.Len() && all.Len() < answerMax; i++ {
		message, ok := m.messageOf(errs.Index(i).Elem())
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
