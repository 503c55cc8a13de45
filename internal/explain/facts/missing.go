package facts

import "raftscope/replay"

// MayLackAnswers reports whether events before a moment are lost. An operation that looks open may then have ended long ago.
func MayLackAnswers(v replay.View) bool { return v.Missing() > 0 }
