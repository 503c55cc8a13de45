package human

import (
	"errors"
	"fmt"
	"testing"
)

func TestAdviceComesOff(t *testing.T) {
	cause := errors.New(`"Dr. No" is held`)
	err := Advise(fmt.Errorf("line 2: %w", Advise(cause, "Release it")), "Or crash %s", "n1")

	if want := `line 2: "Dr. No" is held. Release it. Or crash n1`; err.Error() != want || !errors.Is(err, cause) {
		t.Errorf("got %q, want %q with its cause", err, want)
	}
	if got, want := WithoutAdvice(err), `line 2: "Dr. No" is held`; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
