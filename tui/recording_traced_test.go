package tui

import "testing"

func TestTraceShowsNoZeroForAnUnknownNumber(t *testing.T) {
	c := replayCockpit(t, dqliteTrace, 120, 36).keys("end")
	c.command("print nodes")
	c.says("t7101 1 when last recorded - ? - ? ?")
}
