package export

import "testing"

// SetRecentMax sets how many slots a Register keeps in memory, until the test ends.
func SetRecentMax(t testing.TB, n int) {
	was := recentMax
	recentMax = n
	t.Cleanup(func() { recentMax = was })
}

// SlotsInMemory returns how many machines of the register are not in its file.
func (x *Exporter) SlotsInMemory() int { return len(x.register.slots.recent) }
