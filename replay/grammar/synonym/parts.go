package synonym

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	bothWays = "|"
	oneWay   = ">"
	others   = "others"
)

// commandParts are the words of a command about nodes, sorted by what they are. So their order hardly matters.
type commandParts struct {
	sides    [][]string // names and roles; at least one side, which may be empty
	links    []string   // what separates the sides: bothWays, oneWay, from or to
	listed   bool       // "and" or a comma has joined nodes
	inWords  bool       // the arrow was "from" or "to"
	kind     string     // of operations
	rest     []string   // options, and unknown words
	duration string     // the option for=, which must come last
}

var (
	punctuation = regexp.MustCompile(`<[-=]?>|[-=]?>|[|,/\[\]{}]`)
	twoGroups   = regexp.MustCompile(`[\]}] ?[\[{]`)
)

// pieces splits words at arrows, commas and brackets, and replaces nouns and nodes with their standard words.
func (s verbSentence) pieces() (all []string) {
	for _, w := range tidy(s.typed) {
		if strings.ContainsAny(strings.ReplaceAll(strings.TrimPrefix(w, ":"), "=>", ""), `"=:`) {
			all = append(all, w)
			continue
		}
		for piece := range strings.FieldsSeq(punctuation.ReplaceAllString(w, " $0 ")) {
			if !strings.Contains("[]{}", piece) {
				all = append(all, cmp.Or(nodeWord(piece, s), nouns[fold(piece)], piece))
			}
		}
	}
	return without(all, fillers, s)
}

// parts sorts the words. A bare duration becomes the option with this name.
func (s verbSentence) parts(durationOption string) commandParts {
	p, all := commandParts{sides: [][]string{nil}}, s.pieces()
	between := false
	for i, w := range all {
		side, next := &p.sides[len(p.sides)-1], at(all, i+1)
		if isDuration(w) {
			w = durationOption + w
		}
		switch percent, isPercent := strings.CutSuffix(strings.TrimPrefix(w, "p="), "%"); {
		case w == All && (next == Followers || next == others || s.IsOperation(next)), w == Follower && s.IsNode(next): // it describes the next word
		case nodeWord(w, s) != "":
			*side = append(*side, w)
		case w == others && len(p.links) > 0:
			*side = append(*side, All)
		case w == "between":
			between = true
		case w == "and" && between:
			p.sides, p.links = append(p.sides, nil), append(p.links, bothWays)
		case w == "and", w == ",":
			p.listed = true
		case w == bothWays, w == oneWay, w == "from", w == "to":
			p.sides, p.links = append(p.sides, nil), append(p.links, w)
		case s.IsOperation(w) && (p.kind == "" || w == "message" && s.IsMessage(p.kind)):
			p.kind = cmp.Or(p.kind, w)
		case strings.HasPrefix(w, "for=") && p.duration == "":
			p.duration = w
		case isPercent && number.MatchString(percent):
			chance, _ := strconv.ParseFloat(percent+"e-2", 64)
			p.rest = append(p.rest, "p="+strconv.FormatFloat(chance, 'f', -1, 64))
		case number.MatchString(w) && strings.HasPrefix(w, "0."):
			p.rest = append(p.rest, "p="+w)
		case number.MatchString(w) && s.IsOperation(next):
			p.rest = append(p.rest, "count="+w)
		case w == "next" && number.MatchString(next):
		case w == "next", w == "once":
			p.rest = append(p.rest, "count=1")
		default:
			p.rest = append(p.rest, w)
		}
	}
	return p
}

// end returns what follows the nodes in a standard command.
func (p commandParts) end() string { return join(join(p.rest...), p.duration) }

// direct turns "from A to B", "A to B", "from A" and "to B" into arrows.
func (p *commandParts) direct() {
	links := join(p.links...)
	switch begins := len(p.sides[0]) == 0; {
	case begins && links == "from to":
		p.sides = p.sides[1:]
	case begins && links == "to from":
		p.sides = [][]string{p.sides[2], p.sides[1]}
	case begins && links == "from":
		p.sides = [][]string{p.sides[1], {All}}
	case begins && links == "to":
		p.sides[0] = []string{All}
	case links != "to":
		return
	}
	p.links, p.inWords = []string{oneWay}, true
}

// isPair reports whether there are just two nodes in a row. They may mean the link between them, or each of them.
func (p commandParts) isPair() bool { return len(p.sides) == 1 && len(p.sides[0]) == 2 && !p.listed }

// lacksSide reports whether a link has no nodes at one of its ends.
func (p commandParts) lacksSide() bool {
	return len(p.links) > 0 && slices.ContainsFunc(p.sides, func(side []string) bool { return len(side) == 0 })
}

// names replaces roles with their nodes.
func (s verbSentence) names(side []string) (all []string) {
	for _, w := range side {
		if isRole(w) && !s.IsNode(w) {
			all = append(all, except(s.Nodes(w), slices.Concat(all, side))...)
		} else {
			all = append(all, w)
		}
	}
	return all
}

func except(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(n string) bool { return slices.Contains(some, n) })
}
