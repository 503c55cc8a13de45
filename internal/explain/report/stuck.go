package report

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
)

// stillStuck writes what is stuck where the page ends, whichever machine it is about.
func stillStuck(b *strings.Builder, v replay.View) {
	v = stuck.End(v)
	all := stuck.At(v)
	if len(all) > 0 {
		fmt.Fprintf(b, "\n**Stuck at %s:**\n\n", human.Roughly(v.Now()))
	}
	for _, x := range all {
		fmt.Fprintf(b, "- %s\n", prose(human.Sentence(x.Line)))
	}
}
