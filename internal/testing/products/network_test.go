//go:build linux && slow

package products

import (
	"fmt"
	"net"
	"sync/atomic"
	"testing"

	"golang.org/x/sys/unix"
)

// useLoopback brings up loopback, which is down in a new namespace. It refuses if there is another interface, because
// the servers have no authentication and must reach nothing but each other.
func useLoopback() error {
	interfaces, err := net.Interfaces()
	if err != nil {
		return err
	}
	if err := onlyLoopback(interfaces); err != nil {
		return err
	}

	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer unix.Close(socket)
	request, err := unix.NewIfreq("lo")
	if err != nil {
		return err
	}
	request.SetUint16(unix.IFF_UP)
	if err := unix.IoctlIfreq(socket, unix.SIOCSIFFLAGS, request); err != nil {
		return fmt.Errorf("cannot bring up loopback: %w", err)
	}
	return nil
}

func onlyLoopback(interfaces []net.Interface) error {
	for _, i := range interfaces {
		if i.Flags&net.FlagLoopback == 0 {
			return fmt.Errorf("found the interface %s, expected only loopback: run .ci/long products", i.Name)
		}
	}
	return nil
}

var subnets atomic.Int32

// newSubnet returns a prefix like "127.0.1.". With addresses of its own, each cluster can use the default ports.
func newSubnet() string { return fmt.Sprintf("127.0.%d.", subnets.Add(1)) }

func TestOtherInterfacesAreRefused(t *testing.T) {
	loopback := net.Interface{Name: "lo", Flags: net.FlagLoopback}
	if err := onlyLoopback([]net.Interface{loopback}); err != nil {
		t.Error(err)
	}
	if onlyLoopback([]net.Interface{loopback, {Name: "eth0"}}) == nil {
		t.Error("eth0 was accepted")
	}
}
