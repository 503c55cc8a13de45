package human

import (
	"errors"
	"fmt"
	"strings"
)

// advisedError is an error with a second sentence.
type advisedError struct {
	err    error
	ending string // what follows the text of err
}

func (e advisedError) Error() string { return e.err.Error() + e.ending }

func (e advisedError) Unwrap() error { return e.err }

// Advise adds a sentence to an error that helps the user to continue.
func Advise(err error, format string, args ...any) error {
	return advisedError{err, ". " + fmt.Sprintf(format, args...)}
}

// WithoutAdvice returns the text of an error without the sentences that Advise has put at its end.
func WithoutAdvice(err error) string {
	text := err.Error()
	for ; err != nil; err = errors.Unwrap(err) {
		if e, ok := err.(advisedError); ok {
			text = strings.TrimSuffix(text, e.ending)
		}
	}
	return text
}
