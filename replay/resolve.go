package replay

import (
	"errors"

	"raftscope/sm/catalog"
)

// ResolveNode returns the node that a user means by a name, or by "leader". It fails if nobody leads.
func (v View) ResolveNode(node string) (string, error) {
	if node == catalog.Leader {
		if node = v.NewestLeader(); node == "" {
			return "", errors.New("there is no leader at this moment")
		}
	}
	return node, nil
}
