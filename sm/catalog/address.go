package catalog

import (
	"net/netip"
	"strings"
)

// IsLoopback reports whether an address, with or without a port, leads every sender to itself.
func IsLoopback(address string) bool {
	if at, err := netip.ParseAddrPort(address); err == nil {
		return at.Addr().IsLoopback()
	}
	if ip, err := netip.ParseAddr(address); err == nil {
		return ip.IsLoopback()
	}
	host, _, _ := strings.Cut(address, ":")
	return host == "localhost"
}

// NobodyAt is in the error of a message to an address that no node has. The address follows.
const NobodyAt = "nobody listens at "
