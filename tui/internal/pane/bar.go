package pane

import (
	"raftscope/internal/explain/latency"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// BarStyles are the styles of bars, by class.
var BarStyles = [...]grid.Style{latency.Waiting: theme.Soft, latency.Computing: theme.CPU, latency.Disk: theme.Disk, latency.Network: theme.Net}

var barSigns = [...]rune{latency.Waiting: theme.Waiting, latency.Computing: theme.CPUBar, latency.Disk: theme.DiskBar, latency.Network: theme.Shaft}

// DrawBar draws a bar of at least one cell. It looks like latency.Class.Bar.
func DrawBar(c grid.Canvas, x, y, cells int, class latency.Class) {
	cells = max(cells, 1)
	c.Fill(x, y, cells, BarStyles[class], barSigns[class])
	if class == latency.Network {
		c.Rune(x+cells-1, y, theme.Net, theme.Head)
	}
}
