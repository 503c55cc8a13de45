package human

import (
	"regexp"
	"runtime"
	"strings"
)

// ShellWord quotes a text for this system's shells if necessary.
func ShellWord(text string) string { return shellWord(runtime.GOOS, text) }

var (
	plainOnUnix    = regexp.MustCompile(`^[\w+=.,:@%/][\w+=.,:@%/-]*$`)
	plainOnWindows = regexp.MustCompile(`^[\w+.:/\\][\w+=.:@~/\\-]*$`)

	// PowerShell interprets these between double quotes, and could run a part of a file's name.
	activeInPowerShell = regexp.MustCompile("[`“”„]|" + `\$[\pL\pN_({?^$:]`)
	singleQuote        = regexp.MustCompile(`['‘’‚‛]`)

	// A Windows program takes backslashes for escapes only before a double quote.
	beforeQuote = regexp.MustCompile(`(\\*)("|$)`)
)

func shellWord(system, text string) string {
	text = Clean(text)
	switch windows := system == "windows"; {
	case windows && plainOnWindows.MatchString(text), !windows && plainOnUnix.MatchString(text):
		return text
	case !windows:
		return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
	case activeInPowerShell.MatchString(text): // no form suits cmd.exe too
		return "'" + singleQuote.ReplaceAllString(text, "$0$0") + "'"
	}
	return `"` + beforeQuote.ReplaceAllString(text, "$1$1$2$2") + `"`
}

// EndOfInput returns the keys that end the input from a terminal. system is a GOOS.
func EndOfInput(system string) string {
	if system == "windows" {
		return "Ctrl-Z and Enter on a new line"
	}
	return "Ctrl-D"
}
