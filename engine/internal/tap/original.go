package tap

// Original is embedded in a wrapper, so that plug.Unwrap finds what it wraps.
type Original struct{ Value any }

// RaftscopeOriginal returns the application's value.
func (o Original) RaftscopeOriginal() any { return o.Value }
