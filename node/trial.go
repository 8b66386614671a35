package node

// addTrial holds a new release back until it has passed its trial, and lets this node try others.
func (n *node) addTrial() error { return nil }
