package tier

import (
	"cmp"
	"flag"
	"time"
)

// Patience returns how long a test may wait for something that must happen: half of go test's -timeout. So one flag adapts the
// tests to a slow machine, and a test that hangs can still say what it waited for. Unlike T.Deadline, it also works in
// benchmarks and in a bubble of testing/synctest.
func Patience() time.Duration {
	const withoutTimeout = 24 * time.Hour
	timeout := flag.Lookup("test.timeout").Value.(flag.Getter).Get().(time.Duration)
	return cmp.Or(timeout/2, withoutTimeout)
}
