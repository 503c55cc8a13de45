package evidence

import (
	"cmp"
	"net"
	"slices"
	"time"
)

// AddressChange is a member whose own log has another address than the configuration. Its addresses are safe to print.
type AddressChange struct {
	Server     *Server
	Configured string // where the others look for it
	Own        string // what it called itself at its last start
}

// identity returns what the logs say about a server, or zero.
func identity(s *Server, known []Identity) Identity {
	if s.Assumed {
		return Identity{}
	}
	return cmp.Or(identityByID(s, s.Name, known), identityNamed(s.Name, known))
}

func identityNamed(name string, known []Identity) Identity {
	if i := slices.IndexFunc(known, func(k Identity) bool { return k.Name == name }); i >= 0 {
		return known[i]
	}
	return Identity{}
}

// identityByID returns the log that has a server's ID, or zero. A clone has it too, so then the name decides, or else the address.
func identityByID(s *Server, name string, known []Identity) (found Identity) {
	for _, k := range known {
		hasID := k.ID != "" && k.ID == s.ID
		switch {
		case k.Name == name && (hasID || s.cloned):
			return k
		case hasID && (found.Name == "" || k.Address == s.Address):
			found = k
		}
	}
	return found
}

// locate compares each server's own address with the configuration, and sets Moved.
func (c *Cluster) locate(known []Identity) {
	for _, s := range slices.Concat(c.Servers, c.Absent) {
		k := identity(s, known)
		switch {
		case !contradicts(k.OwnAddress, s):
		case c.isOutdated(k, s):
			s.formerAddress = k.OwnAddress
		default:
			s.ownAddress = k.OwnAddress
		}

		if s.hasMoved() {
			c.Moved = append(c.Moved, AddressChange{s, cleanText(s.Address), cleanText(s.ownAddress)})
		}
	}
}

// contradicts reports whether an address that a server gives itself is not the one in the configuration.
func contradicts(own string, s *Server) bool {
	host := hostOf(own)
	if isBindAddress := host == "" || net.ParseIP(host).IsUnspecified(); isBindAddress || own == s.Address || own == s.ID {
		return false
	}

	// A host name can stand for an IP address, and the files do not say for which.
	mayBeAlias := isIP(host) != isIP(hostOf(s.Address)) && portOf(own) == portOf(s.Address)
	return s.Address == "" || !mayBeAlias
}

func portOf(address string) string {
	_, port, _ := net.SplitHostPort(address) // empty without a port
	return port
}

// catchUpMax is how long after the last line of its log a server's last entry proves nothing. It allows for clocks that differ.
const catchUpMax = time.Minute

// isOutdated reports whether the files show that the configured address is newer than the one in a server's log.
func (c *Cluster) isOutdated(k Identity, s *Server) bool {
	since, hadIt := c.addressHistory(s, k.OwnAddress)
	if k.LastLine.IsZero() {
		return hadIt
	}
	if since.After(k.LastLine) || since.IsZero() && hadIt {
		return true
	}

	// A follower only gets entries at an address that the configuration has.
	reached := s.Store != nil && s.LastAppended().After(k.LastLine.Add(catchUpMax)) && s.Store.Vote.Candidate != k.OwnAddress
	ofAnother := slices.ContainsFunc(c.configurationOf(s).Members, func(m Member) bool { return m.Address == k.OwnAddress })
	return reached && !ofAnother
}

// addressHistory returns since when the configurations have a server's address, or zero if no entry says.
// It also reports whether one of them had another address for it.
func (c *Cluster) addressHistory(s *Server, other string) (since time.Time, hadOther bool) {
	for _, holder := range c.Servers {
		before := ""
		for _, config := range holder.allConfigurations() {
			m, _ := config.member(s.ID)
			e, _ := holder.Entry(config.Index)
			if m.Address == s.Address && before != s.Address && e.Time().After(since) {
				since = e.Time()
			}
			hadOther = hadOther || m.Address == other
			before = m.Address
		}
	}
	return since, hadOther
}

// allConfigurations returns the configurations of a server's snapshots and of its log, by index.
func (s *Server) allConfigurations() []Configuration {
	all := slices.Clone(s.Store.Configurations)
	for _, snap := range s.Store.Snapshots {
		if at, found := configurationAt(all, snap.Configuration.Index); !found {
			all = slices.Insert(all, at, snap.Configuration)
		}
	}
	return all
}

func (s *Server) hasMoved() bool { return s.Member && s.ownAddress != "" }

// isAt reports whether requests to an address reach the server, as far as its log tells.
func (s *Server) isAt(address string) bool { return s.ownAddress == "" || s.ownAddress == address }

func (c *Cluster) findMoves() {
	for _, m := range c.Moved {
		s := m.Server
		more := "The others look for it at the old address."
		if other := c.first(func(other *Server) bool { return other.ownAddress == s.Address }); other != nil {
			more = "Requests for it reach " + other.Name + ", and raft does not notice."
		}
		c.addAbout(s, Moved, 0, s.Name+" calls itself "+m.Own+", and the configuration has "+m.Configured+".",
			more+" Give it the old address back, or put the new one into the configuration.")
	}

	for _, s := range slices.Concat(c.Servers, c.Absent) {
		if s.formerAddress != "" {
			c.add(Remark, s.formerAddressText(), "")
		}
	}
}

func (s *Server) formerAddressText() string {
	return s.Name + " called itself " + cleanText(s.formerAddress) + " in its server log, " +
		"but the configuration's " + cleanText(s.Address) + " seems to be newer."
}
