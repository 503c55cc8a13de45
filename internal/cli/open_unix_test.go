//go:build unix

package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// People try open <(journalctl -u consul), but logs are read more than once.
func TestOpenLogInAPipe(t *testing.T) {
	for _, flags := range [][]string{nil, {"--text"}} {
		r, w, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		defer r.Close()
		fmt.Fprintln(w, "2026-03-01T16:00:00.000Z [INFO]  raft: entering leader state")
		w.Close()
		status, _, errs := call(t.Context(), "", append([]string{"open", fmt.Sprint("/dev/fd/", r.Fd())}, flags...)...)
		if status != statusInput || !strings.Contains(errs, "to a file first") {
			t.Errorf("%q: got status %d and %s, expected advice", flags, status, errs)
		}
	}
}
