package latency

// replication explains part i of a write, which is between the leader's disk and the majority: ToSend to Majority.
func (t *tracer) replication(parts []Part, i int) {
	p := parts[i]
	from, to := p.From, p.end()
	switch p.Stage {
	case FollowerDisk:
		t.own(Cause{OnDisk, p.Node}, nil, from, to)
	case FollowerQueue:
		t.main(p.Node, from, to, OnRaft)
	case FollowerRaft:
		t.own(Cause{OnHandling, p.Node}, nil, from, to)
	case ToSend: // the pipeline is full until the follower has answered
		if next := parts[min(i+1, len(parts)-1)]; next.Stage == RoundTrip {
			t.wait(Cause{OnPeer, next.Node}, from, to)
		} else {
			t.main(next.Node, from, to, OnReplication)
		}
	case ToFollower, Reply:
		if i == len(parts)-1 && t.v.Unseen(p.Node) { // it may have arrived
			t.own(Cause{OnPeer, p.Node}, p.Machine, from, to)
		} else {
			t.own(Cause{OnNetwork, p.Node}, p.Machine, from, to)
		}
	case RoundTrip:
		t.own(Cause{OnPeer, p.Node}, p.Machine, from, to)
	case NoAnswer:
		t.wait(Cause{OnPeer, p.Node}, from, to)
	default:
		t.wait(Cause{Resource: OnMajority}, from, to)
	}
}
