package grammar

import (
	"errors"
	"fmt"
	"strings"
)

// With returns the cluster with some options replaced. They are written as in the cluster command: "net=30ms..60ms inflight=16".
// The error is one line without a position.
func (c Cluster) With(options string) (Cluster, error) {
	s := Parser{}.script()
	s.base = &c
	all, _, err := s.parse(1, "cluster "+options)
	wrong, refused := errors.AsType[*Error](err)
	switch {
	case strings.ContainsAny(options, ";\r\n"):
		return c, errors.New("expected only options of the cluster, with spaces between them")
	case refused && wrong.Unfinished: // the other option of a conflict may be one of c's, so no word is to blame
		return c, errors.New("expected " + wrong.Expected + c.toAdd(options))
	case refused:
		return c, errors.New(wrong.Message() + c.toAdd(options))
	case err != nil:
		return c, err
	}
	changed := all[0].(Cluster)
	changed.Pos = c.Pos
	return changed, nil
}

// toAdd returns a sentence with the timeouts that make some refused options fit, or "".
func (c Cluster) toAdd(options string) string {
	given := strings.Fields(options)
	all := c.withTimeoutsFor(given)
	if len(all) == len(given) {
		return ""
	}
	if _, err := c.With(strings.Join(all, " ")); err != nil {
		return ""
	}
	return ". Add " + strings.Join(all[len(given):], " ")
}

// WithCluster returns the scenario with another cluster command. All lines keep their numbers. If a command does not fit that
// cluster, the error is a *fileError.
func (f *File) WithCluster(c Cluster) (*File, error) {
	if c.String() == f.Cluster.String() {
		return f, nil
	}
	var lines []string
	for _, l := range f.Lines {
		lines = append(lines, l.Saved)
	}
	if at := f.firstWithCommands(); at < 0 {
		lines = append(lines, c.String())
	} else if _, ok := f.Lines[at].Commands[0].(Cluster); ok {
		_, end, _ := optionWord(f.Lines[at].Text, "")
		lines[at] = c.String() + string([]rune(f.Lines[at].Text)[end:])
	} else {
		lines[at] = fmt.Sprintf("%s ; %s", c, f.Lines[at].Text)
	}

	return ParseFile(f.Name, strings.NewReader(strings.Join(lines, "\n")+"\n"))
}
