package peek

import (
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"

	"raftscope/engine/app"
	"raftscope/internal/source"
)

// goroutine is one part of a traceback.
type goroutine struct {
	id, parent uint64
	state      string // the runtime's, like "chan send"
	bubbled    bool
	durable    bool         // it is blocked, and lets virtual time pass
	creator    source.Frame // its go statement
	owner      goroutineOwner
	peer       string
	actor      string
	frames     callStack
}

// traceback returns the stacks of all goroutines. Unlike a profile, it has their IDs and states.
func traceback() string {
	for size := 128 << 10; ; size *= 4 {
		buf := make([]byte, size)
		if n := runtime.Stack(buf, true); n < size {
			return string(buf[:n])
		}
	}
}

// parseTraceback reads the output of runtime.Stack:
//
//	goroutine 7 [select (durable), synctest bubble 1] {life: 1, node: n1}:
//	example.com/p.(*T).f(0x1, ...)
//		/src/p/t.go:12 +0x1d
//	created by example.com/p.g in goroutine 1
//		/src/p/t.go:5 +0x2b
func parseTraceback(text string) (all []goroutine) {
	for part := range strings.SplitSeq(text, "\n\n") {
		header, body, _ := strings.Cut(part, "\n")
		g, function := parseHeader(header), ""
		created := false
		for line := range strings.SplitSeq(body, "\n") {
			if creator, ok := strings.CutPrefix(line, "created by "); ok {
				name, parent, _ := strings.CutLast(creator, " in goroutine ")
				g.parent, _ = strconv.ParseUint(parent, 10, 64)
				function, created = name, true
				continue
			}
			position, ok := strings.CutPrefix(line, "\t")
			if !ok {
				function, _, _ = strings.CutLast(line, "(")
				continue
			}
			file, rest, _ := strings.CutLast(position, ":")
			number, rest, _ := strings.Cut(rest, " ")
			n, _ := strconv.Atoi(number)
			f := source.Frame{Function: function, File: file, Line: n}
			if n == bogusLine && g.state == "running" && len(g.frames) == 0 {
				f.Line = realLine(f, rest)
			}
			if created {
				g.creator = f
				break
			}
			g.frames = append(g.frames, f)
		}
		all = append(all, g)
	}
	return all
}

// labelPattern matches a label. Go only quotes the keys and values that need it.
var labelPattern = sync.OnceValue(func() *regexp.Regexp {
	const word = `("(?:[^"\\]|\\.)*"|[\w./]*)`
	return regexp.MustCompile(word + ": " + word)
})

func parseHeader(line string) (g goroutine) {
	line, labels, _ := strings.Cut(line, "{")
	id, rest, _ := strings.Cut(strings.TrimPrefix(line, "goroutine "), " ")
	g.id, _ = strconv.ParseUint(id, 10, 64)
	_, rest, _ = strings.Cut(rest, "[")
	g.state = strings.TrimSpace(rest[:strings.IndexAny(rest+"]", "(,]")])
	g.bubbled, g.durable = strings.Contains(rest, "synctest bubble"), strings.Contains(rest, "(durable)")
	for _, label := range labelPattern().FindAllStringSubmatch(labels, -1) {
		value, err := strconv.Unquote(label[2])
		if err != nil {
			value = label[2]
		}
		switch label[1] {
		case nodeKey:
			g.owner.node = value
		case lifeKey:
			g.owner.life = value
		case peerKey:
			g.peer = value
		case app.ActorKey:
			g.actor = value
		}
	}
	return g
}
