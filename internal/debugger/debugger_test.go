package debugger

import (
	"reflect"
	"testing"
)

// With an exported field, a client could move the moment or change what is saved without the debugger knowing.
func TestStateHasNoExportedFields(t *testing.T) {
	for _, typ := range []reflect.Type{reflect.TypeFor[Debugger](), reflect.TypeFor[Branch](), reflect.TypeFor[Window]()} {
		for _, field := range reflect.VisibleFields(typ) {
			if field.IsExported() {
				t.Errorf("%s.%s is exported. Make it private, and add a method for what the client needs", typ.Name(), field.Name)
			}
		}
	}
}
