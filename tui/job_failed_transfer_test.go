package tui

import "testing"

// A leadership transfer can fail long after the command that asked for it. The screen says so.
func TestTransferFails(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "run until idle")
	c.command("cut n2 | n1 n3")
	c.command("transfer n2")
	c.shows("leadership transfer to n2")
	c.command("advance 3s")
	c.shows("The leadership transfer failed.", "client  error")
}
