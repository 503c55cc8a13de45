package draw

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/logdiff"
	"raftscope/sm"
)

// stateOf says what a node is, in up to three short texts: "leader", "term 3" and "cut off".
func stateOf(n *logdiff.NodeLog) []string {
	texts := []string{n.Role}
	if n.State.Term > 0 {
		texts = append(texts, termText(n.State.Term))
	}
	if n.Fault != "" {
		texts = append(texts, n.Fault)
	}
	return texts
}

func termText(term uint64) string { return "term " + strconv.FormatUint(term, 10) }

// textMax is the largest number of characters that a picture takes of a text.
const textMax = 200

// clean returns a text from a recording as it can be in a picture.
func clean(text string) string { return human.Clean(human.Clip(text, textMax)) }

// seconds returns a time in the run: "3.330 s".
func seconds(at sm.Time, decimals int) string { return human.NoBreak(human.Rounded(at, decimals)) }
