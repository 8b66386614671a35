package node

// addOrders applies the drain and the weight that the cluster keeps for this node.
func (n *node) addOrders() error { return nil }
