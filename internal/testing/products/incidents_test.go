//go:build linux && slow

package products

import "time"

// An incident happens to a healthy cluster. Unless it ends with shutDown, the files are those of running servers.
type incident struct {
	name      string
	cause     func(*cluster)
	harmless  bool // raftscope must find no problem
	needsSeal bool
}

const (
	// outage is long enough for the others to miss a server, and for a row that still shows it as up to be wrong.
	outage = detection + 3*jitter
	// aftermath gives the servers time to log how an incident ended.
	aftermath = 4 * time.Second
)

var incidents = []incident{
	{name: "rolling-restart", harmless: true, cause: func(c *cluster) {
		order := append(c.followers(), c.leader())
		for _, s := range order {
			s.stop()
			s.rejoin()
			c.awaitVoters()
			c.watch(aftermath)
		}
	}},
	{name: "wiped", cause: func(c *cluster) {
		s := c.followers()[0]
		s.stop()
		s.wipe()
		s.rejoin()
		c.watch(outage)
		c.awaitVoters() // Nomad removes the old ID, and takes up to a minute to add the new one
		c.watch(aftermath)
		c.shutDown()
	}},
	{name: "leader-frozen", cause: func(c *cluster) {
		s := c.leader()
		s.freeze()
		c.leader()
		c.watch(aftermath)
		s.resume()
		c.watch(aftermath)
	}},
	{name: "leader-killed", cause: func(c *cluster) {
		c.watch(c.product.warmUp)
		c.leader().kill()
		c.leader()
		c.watch(outage)
	}},
	{name: "follower-killed", cause: func(c *cluster) {
		s := c.followers()[0]
		s.kill()
		c.watch(outage)
		s.rejoin()
		c.awaitVoters()
		c.watch(aftermath)
	}},
	{name: "quorum-lost", cause: func(c *cluster) {
		for _, s := range c.followers() {
			c.watch(aftermath)
			s.kill()
		}
		c.watch(outage)
		c.shutDown()
	}},
	{name: "sealed", needsSeal: true, cause: func(c *cluster) {
		for _, s := range c.followers() {
			s.stop()
			s.start()
			c.truth.note(leftSealed, s)
			c.watch(aftermath)
		}
		c.watch(outage)
	}},
	{name: "moved", cause: func(c *cluster) {
		s := c.followers()[0]
		s.stop()
		s.move()
		s.start()
		s.unseal()
		c.watch(outage)
		c.shutDown()
	}},
	{name: "healthy", harmless: true, cause: func(c *cluster) { c.watch(aftermath) }},
}
