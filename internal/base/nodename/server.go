package nodename

import (
	"cmp"
	"strings"
)

// IsUUID reports whether a server's ID looks like those that Consul, Nomad and Vault generate.
func IsUUID(id string) bool { return len(id) == 36 && strings.Count(id, "-") == 4 }

// ShortID returns the first group of a UUID, and any other ID as it is.
func ShortID(id string) string {
	if IsUUID(id) {
		return id[:8]
	}
	return id
}

// Compare orders names so that n2 comes before n10.
func Compare(a, b string) int {
	const digits = "0123456789"
	return cmp.Or(cmp.Compare(strings.TrimRight(a, digits), strings.TrimRight(b, digits)), len(a)-len(b), cmp.Compare(a, b))
}
