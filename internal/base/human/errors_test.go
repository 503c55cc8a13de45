package human

import "testing"

func TestErrorsKeepTheirEnd(t *testing.T) {
	for _, c := range []struct{ text, cause, clipped string }{
		{"decode error [pos 1]: read tcp 127.0.0.1:1: i/o timeout", "i/o timeout", "decode erro…: i/o timeout"},
		{"decode error [pos 20081]: EOF", "EOF", "decode error [pos 2…: EOF"},
		{"cannot store it: bad index: 17", "bad index: 17", "cannot st…: bad index: 17"},
		{"größe: zu groß für das", "zu groß für das", "größe: zu groß für das"},
		{"a long error that wraps nothing", "a long error that wraps nothing", "a long error that wraps …"},
		{"open: ", "open: ", "open: "},
	} {
		if cause, clipped := ErrorCause(c.text), ClipError(c.text, 24); cause != c.cause || clipped != c.clipped {
			t.Errorf("%q has the cause %q, and is clipped to %q", c.text, cause, clipped)
		}
	}
}
