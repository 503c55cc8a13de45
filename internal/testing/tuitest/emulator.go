//go:build unix

package tuitest

import (
	"bytes"
	"fmt"
	"image/color"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"charm.land/cvt"
	"github.com/charmbracelet/x/ansi"
)

// Features are what the emulator says of itself when it is asked.
type Features struct {
	Light bool // the background is light
	Kitty bool // the kitty keyboard protocol
	Sync  bool // synchronized output, mode 2026
}

// syncLimit is how long a program may hold back its frame with mode 2026;
// terminals draw after a time anyway.
const syncLimit = time.Second

// Emulator is a terminal in this process. The library cvt keeps the screen and
// answers most questions. The emulator adds what the library does not know, and
// notes what a program leaves switched on and what it writes that terminals do
// not understand.
type Emulator struct {
	mu       sync.Mutex
	vt       *cvt.Emulator
	features Features
	reply    io.Writer // where answers go; they are small
	part     []byte    // the beginning of a character whose rest is still to come
	left     leftovers
	frozen   *Screen   // what is seen while the program holds back a frame
	frozenAt time.Time // since when
	title    string
	clip     *string // what OSC 52 set last
	complain []string
}

// cutOff matches a control sequence that ends in the middle, because another one
// begins there. The library drops it without a word.
var cutOff = regexp.MustCompile(`\x1b(\[[ -?]*|\][^\a\x1b]*)\x1b[^\\]`)

// NewEmulator returns a terminal of a size; reply takes its answers.
func NewEmulator(cols, rows int, f Features, reply io.Writer) *Emulator {
	e := &Emulator{vt: cvt.NewEmulator(cols, rows), features: f, reply: reply}
	e.vt.SetScrollbackSize(1) // nobody looks at it, and it can become large
	e.vt.SetLogger(libraryLog{e})
	e.vt.SetCallbacks(cvt.Callbacks{
		Title:       func(title string) { e.title = title },
		EnableMode:  func(m ansi.Mode) { e.setMode(m, true) },
		DisableMode: func(m ansi.Mode) { e.setMode(m, false) },
	})
	if f.Light {
		e.vt.SetDefaultForegroundColor(color.Black)
		e.vt.SetDefaultBackgroundColor(color.White)
	}
	e.left = leftovers{modes: map[ansi.DECMode]bool{}, heights: map[int]bool{rows: true}, colors: e.colors()}
	e.addHandlers()
	// The library says that it knows these modes only after they were reset.
	// It always gives a cluster of characters one width, as with mode 2027.
	e.vt.WriteString(ansi.ResetModeUnicodeCore)
	if f.Sync {
		e.vt.WriteString(ansi.ResetModeSynchronizedOutput)
	}
	return e
}

// Write takes what a program wrote.
func (e *Emulator) Write(data []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	text := append(e.part, data...)
	whole := len(text)
	for i := max(whole-utf8.UTFMax, 0); i < whole; i++ {
		if !utf8.FullRune(text[i:]) {
			whole = i
		}
	}
	text, e.part = text[:whole], slices.Clone(text[whole:])
	if !utf8.Valid(text) {
		e.invalid("broken UTF-8")
	}
	if bytes.ContainsFunc(text, func(r rune) bool { return r >= 0x80 && r < 0xa0 }) {
		e.invalid("a control character from U+0080 to U+009F")
	}
	if cut := cutOff.Find(text); cut != nil {
		e.invalid(fmt.Sprintf("the beginning of a sequence: %.60q", cut))
	}
	e.feed(text)
	return len(data), nil
}

// feed hands text to the library, which answers through a pipe and waits until
// the answer is read.
func (e *Emulator) feed(text []byte) {
	const end = "\x00" // no answer is that
	go func() {
		e.vt.Write(text)
		io.WriteString(e.vt.InputPipe(), end)
	}()
	answer := make([]byte, 256)
	for {
		n, err := e.vt.Read(answer)
		if err != nil || string(answer[:n]) == end {
			return
		}
		e.reply.Write(answer[:n])
	}
}

// Resize gives the terminal another size.
func (e *Emulator) Resize(cols, rows int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.vt.Resize(cols, rows)
	e.left.heights[rows] = true
	e.left.region = false
	e.frozen = nil
}

// Screen returns what is seen now: not a frame that the program still holds
// back.
func (e *Emulator) Screen() Screen {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.frozen != nil && time.Since(e.frozenAt) < syncLimit {
		return *e.frozen
	}
	return e.screen()
}

// libraryLog takes the library's log, in which only what it did not understand
// matters.
type libraryLog struct{ e *Emulator }

// Printf implements [cvt.Logger].
func (l libraryLog) Printf(format string, args ...any) {
	if what, ok := strings.CutPrefix(fmt.Sprintf(format, args...), "unhandled sequence: "); ok {
		l.e.invalid(what)
	}
}

// invalid notes what the program wrote that terminals do not understand.
func (e *Emulator) invalid(what string) {
	const most = 20
	if len(e.complain) < most {
		e.complain = append(e.complain, what)
	}
}

// Complaints returns what the program wrote that terminals do not understand.
func (e *Emulator) Complaints() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Clone(e.complain)
}

// Clipboard returns what the program put into the clipboard last.
func (e *Emulator) Clipboard() (string, bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.clip == nil {
		return "", false
	}
	return *e.clip, true
}

// Title returns the window's title.
func (e *Emulator) Title() string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.title
}
