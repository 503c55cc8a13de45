package grammar

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/plaintext"
	"raftscope/replay/cond/words"
)

// WithSeed returns the text that ParseFile has read, with a seed. All other lines stay as they are. If the seed is new
// and there is no cluster command, one is added before the first command.
func (f *File) WithSeed(seed uint64) string {
	if seed == f.Cluster.Seed {
		return f.text
	}
	return f.withOption("seed", strconv.FormatUint(seed, 10))
}

// WithApp is like WithSeed, but names the app that ParseFileFor has implied.
func (f *File) WithApp() string {
	if f.Cluster.App == "" {
		return f.text
	}
	return f.withOption(AppOption, f.Cluster.App)
}

func (f *File) withOption(name, value string) string {
	at := f.firstWithCommands()
	if at < 0 {
		return f.text
	}
	body := strings.TrimPrefix(f.text, plaintext.BOM)
	lines, option := slices.Collect(strings.Lines(body)), name+"="+value
	if _, ok := f.Lines[at].Commands[0].(Cluster); ok {
		from, to, found := optionWord(f.Lines[at].Text, name)
		if !found {
			option = " " + option
		}
		line := []rune(f.Lines[at].Text + lines[at][len(strings.TrimRight(lines[at], "\r\n")):])
		lines[at] = string(line[:from]) + option + string(line[to:])
	} else if strings.HasSuffix(lines[0], "\r\n") {
		lines[at] = "cluster " + option + "\r\n" + lines[at]
	} else {
		lines[at] = "cluster " + option + "\n" + lines[at]
	}
	return strings.TrimSuffix(f.text, body) + strings.Join(lines, "")
}

// optionWord returns where an option is in a valid line that begins with a cluster command, in runes. Without the option, it
// returns the end of that command.
func optionWord(line, name string) (from, to int, found bool) {
	s, _ := words.NewScanner(1, line)
	for s.Separator() {
		continue
	}
	for w, ok, _ := s.Next(); ok; w, ok, _ = s.Next() {
		if to = s.Column() - 1; strings.HasPrefix(w.Text, name+"=") {
			return w.Column - 1, to, true
		}
	}
	return to, to, false
}

// firstWithCommands returns the index of the first line that has a command, or -1.
func (f *File) firstWithCommands() int {
	return slices.IndexFunc(f.Lines, func(l Line) bool { return len(l.Commands) > 0 })
}
