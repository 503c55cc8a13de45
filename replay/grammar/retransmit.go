package grammar

import "time"

// defaultRPCTimeout is the default of rpc-timeout. It is too short for most of TCP's retransmissions.
const defaultRPCTimeout = 500 * time.Millisecond

// retransmitOption is the only option that a cluster's text can name with its default. It does so whenever messages wait out
// a cut, because releases up to 0.5.0 recorded the same text without it for runs in which they did not.
const retransmitOption = "retransmit"

// Retransmits reports whether a message waits out a cut, as TCP's data does. Otherwise the cut loses it.
func (c Cluster) Retransmits() bool { return c.Retransmit && c.RPCTimeout > defaultRPCTimeout }

// withoutRetransmission returns the cluster that a recorded text means if it does not name retransmitOption.
func (c Cluster) withoutRetransmission() Cluster {
	if c.Retransmits() {
		c.Retransmit = false
	}
	return c
}

// Records reports whether the text of an event is that of a command, in this release or in an earlier one.
func Records(text string, c Command) bool {
	cluster, isCluster := c.(Cluster)
	return text == EventText(c) || isCluster && text == EventText(cluster.withoutRetransmission())
}
