//go:build race

package race

// Enabled says whether the race detector is on. It makes Go's scheduler pick goroutines
// at random, so runs of one scenario are not equal.
const Enabled = true
