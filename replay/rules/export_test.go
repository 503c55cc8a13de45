//go:build slow

package rules

import "testing"

// PackEarly makes pages so tiny that the shortest run packs and unpacks them.
func PackEarly(t testing.TB) {
	set(t, &pageBits, 1)
	set(t, &openMax, 6)
}

// ForgetEarly sets how many indexes, terms and wrong states a Watcher remembers.
func ForgetEarly(t testing.TB, limit int) {
	PackEarly(t)
	set(t, &placesMax, limit)
	set(t, &leadersMax, limit)
	set(t, &wrongStatesMax, limit)
}

func set(t testing.TB, limit *int, to int) {
	was := *limit
	*limit = to
	t.Cleanup(func() { *limit = was })
}
