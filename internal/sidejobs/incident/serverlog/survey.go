package serverlog

import "sync"

// serverSurvey is what the slowest rules need to know of one server. None of it depends on the findings, so all servers are surveyed at once.
type serverSurvey struct {
	failures  []eventList // its failed requests with the commonest errors
	unreached []eventList // the worst spells in which it failed to reach several peers
	blocked   eventList   // the worst one in which it failed to replicate

	unanswered      []eventList // the worst ones in which requests to it failed
	unansweredTimes int
}

// surveyServers fills in the surveys. A step may only keep the lines of its own server, or only those about it, because others run next to it.
func (c *clusterLines) surveyServers() {
	c.surveys = map[*Server]*serverSurvey{}
	for _, v := range c.servers {
		c.surveys[v] = &serverSurvey{}
	}

	var wg sync.WaitGroup
	each := func(step func(*Server, *serverSurvey)) {
		for v, s := range c.surveys {
			wg.Go(func() { step(v, s) })
		}
		wg.Wait()
	}

	each(func(v *Server, s *serverSurvey) {
		s.failures = c.linesBy(v, RequestFailed).commonest(rootErrorOf)
		s.unreached = c.unreachedBy(v)
		s.blocked = c.blockedSpell(v)
	})

	wg.Go(func() { c.formerLeaders = c.events.names(formerLeader) })
	c.campaigns = c.campaignsAndSigns() // it sets marks, so no step that reads any may run next to it
	each(func(v *Server, s *serverSurvey) { s.unanswered, s.unansweredTimes = c.unansweredBy(v) })
}
