package gocmd

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
)

// Verbs are the go commands that can record.
var Verbs = []string{"build", "run", "test"}

// The flags of the go command, as far as they matter for finding the packages.
var (
	valueFlags = strings.Fields(`C asmflags buildmode compiler covermode coverpkg debug-actiongraph debug-runtime-trace debug-trace exec
		gccgoflags gcflags installsuffix ldflags mod modfile o overlay p pgo pkgdir tags toolexec
		bench benchtime blockprofile blockprofilerate count coverprofile cpu cpuprofile fuzz fuzzminimizetime fuzztime list memprofile
		memprofilerate mutexprofile mutexprofilefraction outputdir parallel run shuffle skip timeout trace vet`)
	switchFlags = strings.Fields(`a asan buildvcs cover json linkshared modcacherw msan n race trimpath v work x
		artifacts benchmem c failfast fullpath short`)

	// selectingFlags decide which files a build has.
	selectingFlags = []string{"asan", "compiler", "mod", "msan", "race", "tags"}
)

// commandLine is the arguments of the go command.
type commandLine struct {
	verb     string
	dir      string   // from -C
	args     []string // after the verb, without -C
	flags    []goFlag // in args
	packages []string // patterns, or files
	defaults []goFlag // in GOFLAGS
}

// goFlag is one flag of the go command, which is in args[from:to].
type goFlag struct {
	name, value string
	from, to    int
}

// parseCommandLine finds the flags and the packages as the go command does. It leaves wrong ones for that to refuse.
func parseCommandLine(args []string) (*commandLine, error) {
	c := new(commandLine)
	args = c.cutDir(args)
	if len(args) == 0 {
		return nil, errors.New("missing argument: expected build, run or test")
	}
	if !slices.Contains(Verbs, args[0]) {
		return nil, fmt.Errorf("cannot record go %s, expected build, run or test", human.QuoteWord(args[0]))
	}

	c.verb = args[0]
	c.args = c.cutDir(args[1:])
	if c.verb == "test" {
		c.scanTest()
	} else {
		c.scanBuild()
	}
	return c, nil
}

// cutDir takes a -C from the beginning of args. The go command accepts it nowhere else.
func (c *commandLine) cutDir(args []string) []string {
	if c.dir != "" || len(args) == 0 || !isFlag(args[0]) {
		return args
	}
	f := flagAt(args, 0)
	if f.name != "C" || f.value == "" {
		return args
	}
	c.dir = f.value
	return args[f.to:]
}

// scanBuild reads "go build" and "go run", whose flags come first. The program of "go run" is one package or some files.
func (c *commandLine) scanBuild() {
	rest := c.args
	for len(rest) > 0 && isFlag(rest[0]) {
		if rest[0] == "--" {
			rest = rest[1:]
			break
		}
		f := flagAt(c.args, len(c.args)-len(rest))
		c.flags = append(c.flags, f)
		rest = c.args[f.to:]
	}

	c.packages = rest
	if c.verb == "run" && len(rest) > 0 {
		files := slices.IndexFunc(rest, func(arg string) bool { return !strings.HasSuffix(arg, ".go") })
		if files >= 0 {
			c.packages = rest[:max(files, 1)]
		}
	}
}

// scanTest reads "go test", whose flags can also follow the packages. Flags that it does not know are for the tests.
func (c *commandLine) scanTest() {
	packagesEnded := false
	mayBeValue := false // of an unknown flag
	for i := 0; i < len(c.args); {
		arg := c.args[i]
		switch {
		case arg == "--" || arg == "-args" || arg == "--args":
			return
		case isFlag(arg):
			f := flagAt(c.args, i)
			known := slices.Contains(valueFlags, f.name) || slices.Contains(switchFlags, f.name)
			c.flags = append(c.flags, f)
			packagesEnded = packagesEnded || !known || len(c.packages) > 0
			mayBeValue = !known && !strings.Contains(arg, "=")
			i = f.to
		case !packagesEnded:
			c.packages = append(c.packages, arg)
			i++
		case mayBeValue:
			mayBeValue = false
			i++
		default:
			return
		}
	}
}

func isFlag(arg string) bool { return len(arg) > 1 && arg[0] == '-' }

// flagAt reads the flag that begins at args[i]. A switch without a value has "true".
func flagAt(args []string, i int) goFlag {
	name, value, hasValue := strings.Cut(strings.TrimPrefix(args[i][1:], "-"), "=")
	f := goFlag{strings.TrimPrefix(name, "test."), value, i, i + 1}
	switch {
	case hasValue:
	case !slices.Contains(valueFlags, f.name):
		f.value = "true"
	case f.to < len(args):
		f.value = args[f.to]
		f.to++
	}
	return f
}

// setDefaults takes the value of GOFLAGS.
func (c *commandLine) setDefaults(goflags string) {
	for _, word := range splitQuoted(goflags) {
		if isFlag(word) {
			c.defaults = append(c.defaults, flagAt([]string{word}, 0))
		}
	}
}

// value returns the value that counts for a flag, or "".
func (c *commandLine) value(name string) string {
	for _, f := range slices.Backward(slices.Concat(c.defaults, c.flags)) {
		if f.name == name {
			return f.value
		}
	}
	return ""
}

func (c *commandLine) isOn(name string) bool {
	on, _ := strconv.ParseBool(c.value(name))
	return on
}

func (c *commandLine) asksForHelp() bool { return c.isOn("h") || c.isOn("help") }

func (c *commandLine) runsTests() bool { return c.verb == "test" && !c.isOn("c") }

func (c *commandLine) covers() bool {
	return c.isOn("cover") || c.value("covermode")+c.value("coverpkg")+c.value("coverprofile") != ""
}

// selecting returns the flags that "go list" needs to see the same files.
func (c *commandLine) selecting() (args []string) {
	for _, f := range c.flags {
		if slices.Contains(selectingFlags, f.name) {
			args = append(args, "-"+f.name+"="+f.value)
		}
	}
	return args
}

// with returns the arguments for the go command. The added flags have the form -name=value, and replace those of the same names.
func (c *commandLine) with(added ...string) []string {
	args := slices.Clone(c.args)
	for _, f := range slices.Backward(c.flags) {
		if slices.ContainsFunc(added, func(a string) bool { return strings.HasPrefix(a, "-"+f.name+"=") }) {
			args = slices.Delete(args, f.from, f.to)
		}
	}
	return c.command(c.verb, slices.Concat(added, args)...)
}

// command returns the arguments for any go command in the same directory.
func (c *commandLine) command(verb string, args ...string) []string {
	if c.dir == "" {
		return slices.Concat([]string{verb}, args)
	}
	return slices.Concat([]string{"-C", c.dir, verb}, args)
}

// splitQuoted splits GOFLAGS or the value of -toolexec like the go command. Quotes only count around a word, and nothing is escaped.
func splitQuoted(text string) (words []string) {
	for {
		text = strings.TrimSpace(text)
		if text == "" {
			return words
		}

		ends := " \t\r\n"
		if text[0] == '\'' || text[0] == '"' {
			ends = text[:1]
			text = text[1:]
		}
		end := strings.IndexAny(text, ends)
		if end < 0 {
			return append(words, text)
		}
		words = append(words, text[:end])
		text = text[end+1:]
	}
}

// joinQuoted is the reverse of splitQuoted.
func joinQuoted(words []string) string {
	var quoted []string
	for _, word := range words {
		quote := "'"
		if strings.Contains(word, quote) {
			quote = `"`
		}
		quoted = append(quoted, quote+word+quote)
	}
	return strings.Join(quoted, " ")
}
