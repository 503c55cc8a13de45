package serverlog

import "sync"

// survey is what the slowest rules need to know of one server. None of it depends on the findings, so all servers are surveyed at once.
type survey struct {
	failures  []events // its failed requests with the commonest errors
	unreached []events // the worst spells in which it failed to reach several peers
	blocked   events   // the worst one in which it failed to replicate

	unanswered      []events // the worst ones in which requests to it failed
	unansweredTimes int
}

// surveyServers fills in the surveys. A step may only keep the lines of its own server, or only those about it, because others run next to it.
func (c *scene) surveyServers() {
	c.surveys = map[*Server]*survey{}
	for _, v := range c.servers {
		c.surveys[v] = &survey{}
	}

	var wg sync.WaitGroup
	each := func(step func(*Server, *survey)) {
		for v, s := range c.surveys {
			wg.Go(func() { step(v, s) })
		}
		wg.Wait()
	}

	each(func(v *Server, s *survey) {
		s.failures = c.own(v, RequestFailed).commonest(gistOf)
		s.unreached = c.unreachedBy(v)
		s.blocked = c.blockedSpell(v)
	})

	wg.Go(func() { c.formerLeaders = c.events.names(formerLeader) })
	c.campaigns = c.campaignsAndSigns() // it sets marks, so no step that reads any may run next to it
	each(func(v *Server, s *survey) { s.unanswered, s.unansweredTimes = c.unansweredBy(v) })
}
