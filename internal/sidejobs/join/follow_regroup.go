package join

import (
	"context"
	"slices"
	"time"
)

// regroupEvery is the least time between two listings of the clusters, while a run looks for strangers.
const regroupEvery = 250 * time.Millisecond

// unknownPeers are servers that talk to the followed cluster, although the run has no running life of them. It may have left them out as
// another cluster: servers that each bootstrap themselves are apart until one adds the others.
type unknownPeers struct {
	heard   time.Time // when a life last began to hear from one
	checked time.Time // when the clusters were last listed
}

// checkStrangers fails with *Outdated if the followed cluster has merged with one that the run has left out.
func (r *Run) checkStrangers(ctx context.Context) error {
	s := &r.unknownPeers
	r.noteStrangers()

	// The stranger's own file can show the same messages a few batches later.
	isDue := s.checked.Before(s.heard.Add(silenceMax)) && r.polled.Sub(s.checked) >= regroupEvery
	if s.heard.IsZero() || !isDue {
		return nil
	}

	merged := r.mergedCluster(ctx)
	s.checked = time.Now()
	if merged != nil {
		return &OutdatedError{Merged: merged}
	}
	return ctx.Err()
}

// noteStrangers looks at the contacts that have begun since its last call.
func (r *Run) noteStrangers() {
	for _, l := range r.lives {
		for s, p := range l.peers {
			spans := p.contacts.spans
			if len(spans) == 0 || slices.ContainsFunc(s.lives, r.isLive) {
				continue
			}
			if from := spans[len(spans)-1].from; from != p.noted {
				p.noted = from
				r.unknownPeers.heard = r.polled
			}
		}
	}
}

// mergedCluster returns the cluster that has both a followed life and a running one that is left out, or nil. Equal IDs prove
// nothing, so it groups all files anew.
func (r *Run) mergedCluster(ctx context.Context) *Cluster {
	var followed, leftOut []lifeKey
	for key, l := range r.lifeOf {
		switch {
		case l.listed && l.admitted:
			followed = append(followed, key)
		case l.excluded && l.grew.After(l.appeared):
			leftOut = append(leftOut, key)
		}
	}
	if len(leftOut) == 0 {
		return nil
	}

	all, _ := Clusters(ctx, nil, r.options) // another cluster's bad file must not end this run
	for _, c := range all {
		owns := func(key lifeKey) bool { return c.owners[key] == c }
		if slices.ContainsFunc(followed, owns) && slices.ContainsFunc(leftOut, owns) {
			return c
		}
	}
	return nil
}

// hasJustJoined reports whether a running life has talked to the others too briefly for messages to tie its clock.
func (r *Run) hasJustJoined(l *serverLife) bool {
	first := never
	for s, p := range l.peers {
		if spans := p.contacts.spans; len(spans) > 0 && len(s.lives) > 0 {
			first = min(first, spans[0].from)
		}
	}
	return !l.tied && r.holdsUp(l) && first != never && l.last().until-first < settleMax
}
