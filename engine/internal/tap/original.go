package tap

// Original is embedded in a wrapper, so that Unwrap finds what it wraps.
type Original struct{ Value any }

func (o Original) original() any { return o.Value }

// Unwrap returns the application's value in a wrapper. It returns other values as they are.
func Unwrap(value any) any {
	if wrapper, ok := value.(interface{ original() any }); ok {
		return wrapper.original()
	}
	return value
}
