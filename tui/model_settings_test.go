package tui

import (
	"image/color"
	"os"
	"path/filepath"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/theme"
)

// Settings last until the next start. Lines that are not settings stay, and are named.
func TestSettings(t *testing.T) {
	src := sevenSource(t)
	t.Chdir(t.TempDir()) // a long path would wrap or cut the messages
	file := "settings"
	open := func(name string) *cockpit { return newCockpit(t, src, 120, 36, withTheme(name), withSettings(file)) }
	c := open(theme.Auto)
	c.command("theme light ; pace 16")
	c.keys("K", "+")
	c.saveSettings()
	c = open(theme.Auto)
	if themeOf(c) != theme.Light || !c.scene().Names {
		t.Errorf("theme %s, names %v", themeOf(c), c.scene().Names)
	}
	c.keys("space").shows("running 4/s") // the right pace depends on the run
	c.keys("space")
	if c = open(theme.None); themeOf(c) != theme.None {
		t.Errorf("the theme of the command line does not count, but %s", themeOf(c))
	}
	if err := os.WriteFile(file, []byte("# mine\npace 2\nquit\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c = open(theme.None)
	c.shows("settings, line 3: expected theme, pace or labels, but found quit")
	c.keys("space").shows("running 2/s")
	c.keys("space").command("pace 4 ; theme dark")
	c.saveSettings()
	if text, _ := os.ReadFile(file); string(text) != "# mine\npace 2\nquit\ntheme dark\n" {
		t.Errorf("the file is %q", text)
	}
	if err := os.WriteFile(file, []byte("labels x\nquit\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	open(theme.None).shows(`settings, line 1: got "x", expected one of words, names`)
	file = filepath.Dir(file)
	open(theme.None).shows("your settings cannot be read")
}

func TestUnreadableFilesAreNamedDespiteANotice(t *testing.T) {
	src := sevenSource(t)
	src.Notice = "welcome back"
	t.Chdir(t.TempDir())
	const text = "theme light\rlabels names\r"
	if err := os.WriteFile("mine", []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	for what, with := range map[string]option{"settings": withSettings("mine"), "history": withHistory("mine")} {
		problem := "your " + what + " cannot be read: mine, line 1: found a CR"
		c := newCockpit(t, src, 120, 36, with)
		c.shows(problem)
		c.shows("welcome")
		c.keys("s").command("theme dark")
		c.hides(problem)

		c.saveSettings()
		if after, _ := os.ReadFile("mine"); string(after) != text {
			t.Errorf("the %s became %q", what, after)
		}
	}
}

// theme auto follows the terminal, even if another theme was chosen first.
func TestThemeAuto(t *testing.T) {
	c := newCockpit(t, sevenSource(t), 80, 24, withTheme(theme.Dark))
	c.tell(tea.BackgroundColorMsg{Color: color.White})
	if got := themeOf(c); got != theme.Dark {
		t.Errorf("the chosen theme became %s", got)
	}
	c.command("theme auto")
	if got := themeOf(c); got != theme.Light {
		t.Errorf("on a white background, theme auto is %s", got)
	}
}

// themeOf returns the name of the theme whose colors the screen has.
func themeOf(c *cockpit) string {
	for _, name := range []string{theme.Dark, theme.Light, theme.None} {
		if *theme.New(name) == *c.scene().Theme {
			return name
		}
	}
	return "unknown"
}

func TestOwnPaceSurvivesAnotherPace(t *testing.T) {
	const own = "pace 2x\n"
	file := filepath.Join(t.TempDir(), "settings")
	if err := os.WriteFile(file, []byte(own), 0o600); err != nil {
		t.Fatal(err)
	}
	c := newCockpit(t, sevenSource(t), 120, 36, withSettings(file))
	c.keys("+").shows("pace: 10x")
	c.saveSettings() // as on quitting
	if text, _ := os.ReadFile(file); string(text) != own {
		t.Errorf("the file is %q, want %q", text, own)
	}
}
