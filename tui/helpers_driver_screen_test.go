package tui

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

func (c *cockpit) line(y int) string {
	lines := strings.Split(c.screen(), "\n")
	if y < 0 {
		y = len(lines) - 1 + y
	}
	return lines[y]
}

// shows checks that the screen shows all of the texts.
func (c *cockpit) shows(texts ...string) {
	c.t.Helper()
	screen := c.screen()
	for _, text := range texts {
		if !strings.Contains(screen, text) {
			c.t.Fatalf("the screen does not show %q:\n%s", text, screen)
		}
	}
}

// hides checks that the screen shows none of the texts.
func (c *cockpit) hides(texts ...string) {
	c.t.Helper()
	screen := c.screen()
	for _, text := range texts {
		if strings.Contains(screen, text) {
			c.t.Fatalf("the screen shows %q:\n%s", text, screen)
		}
	}
}

// says checks the words of the screen, wherever their lines break.
func (c *cockpit) says(text string) {
	c.t.Helper()
	if !strings.Contains(strings.Join(strings.Fields(c.screen()), " "), text) {
		c.t.Fatalf("the screen does not say %q:\n%s", text, c.screen())
	}
}

// matches checks that a pattern is on the screen, and returns its first group.
func (c *cockpit) matches(pattern string) string {
	c.t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(c.screen())
	if found == nil {
		c.t.Fatalf("the screen does not match %s:\n%s", pattern, c.screen())
	}
	return found[min(1, len(found)-1)]
}

// isFine checks that the cockpit shows no error.
func (c *cockpit) isFine() {
	c.t.Helper()
	if c.complains() {
		c.t.Fatalf("%s\n%s", c.message(), c.screen())
	}
}

// sgr matches the only escape sequences that a frame may contain: colors and marks.
var sgr = regexp.MustCompile("\x1b\\[[0-9;:]*m")

// wholeFrame checks that the frame fills the terminal exactly, and that only colors and
// marks control it.
func (c *cockpit) wholeFrame() {
	c.t.Helper()
	if err := c.frameFault(); err != nil {
		c.t.Fatalf("%v:\n%q", err, c.frame().Content)
	}
}

// frameFault returns what is wrong with the frame, or nil.
func (c *cockpit) frameFault() error {
	content := c.frame().Content
	if c.size.Empty() {
		if strings.Trim(content, "\n") != "" {
			return fmt.Errorf("there is a frame without a screen")
		}
		return nil
	}
	text := content
	if strings.IndexByte(text, '\x1b') >= 0 {
		text = sgr.ReplaceAllLiteralString(text, "")
	}
	if !utf8.ValidString(text) {
		return fmt.Errorf("the frame is no text")
	}
	lines := strings.Split(text, "\n")
	if len(lines) != c.size.H {
		return fmt.Errorf("the frame has %d lines, expected %d", len(lines), c.size.H)
	}
	for y, line := range lines {
		for _, r := range line {
			if unicode.IsControl(r) || unicode.Is(unicode.Cf, r) {
				return fmt.Errorf("line %d has %U: %q", y, r, strings.TrimSpace(line))
			}
		}
		if w := ansi.StringWidth(line); w != c.size.W {
			return fmt.Errorf("line %d is %d columns wide, expected %d: %q", y, w, c.size.W, line)
		}
	}
	if at := c.frame().Cursor; at != nil && !c.size.Contains(at.X, at.Y) {
		return fmt.Errorf("the cursor is at %d,%d, outside of %dx%d", at.X, at.Y, c.size.W, c.size.H)
	}
	return nil
}
