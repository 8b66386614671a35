package node

// addReleases lets rollouts switch the release of this node.
func (n *node) addReleases() error { return nil }
