//go:build unix

package cli

import (
	"bufio"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/creack/pty"
)

// progressOf shows the progress of work that takes some virtual time. It gets a quarter further at each look.
func progressOf(t *testing.T, w io.Writer, takes time.Duration) {
	synctest.Test(t, func(*testing.T) {
		var done int64
		erase := showLine(w, func() string {
			done++
			return percentDone("reading", done, 4)
		})
		<-time.After(takes)
		erase()
	})
}

func TestProgressLine(t *testing.T) {
	const line = "\rraftscope: reading: "
	erased := "\r" + strings.Repeat(" ", len(line+"25%^C")) + "\r"
	for takes, want := range map[time.Duration]string{
		slowAfter - 1:  "",
		slowAfter + 1:  line + "25%" + erased,
		60 * slowAfter: line + "25%" + line + "50%" + line + "75%" + erased,
	} {
		screen, terminal, err := pty.Open()
		if err != nil {
			t.Fatal(err)
		}
		defer screen.Close()
		defer terminal.Close()
		progressOf(t, terminal, takes)
		terminal.WriteString("$")
		if got, err := bufio.NewReader(screen).ReadString('$'); got != want+"$" {
			t.Errorf("after %s, the terminal has %q, want %q before the prompt: %v", takes, got, want, err)
		}
	}
	var pipe strings.Builder
	if progressOf(t, &pipe, 60*slowAfter); pipe.Len() > 0 {
		t.Errorf("a pipe got %q", &pipe)
	}
}

func TestOnlySlowWorkIsAnnounced(t *testing.T) {
	for takes, want := range map[time.Duration]string{slowAfter - 1: "", slowAfter + 1: "raftscope: reading. Ctrl-C stops\n"} {
		synctest.Test(t, func(t *testing.T) {
			var got strings.Builder
			done := sayIfSlow(&got, "reading")
			<-time.After(takes)
			done()

			if got.String() != want {
				t.Errorf("after %s: got %q, expected %q", takes, &got, want)
			}
		})
	}
}
