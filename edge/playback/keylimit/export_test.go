package keylimit

// Len returns how many sessions, and how many pairs of wallet and video, are remembered.
func (t *Table) Len() (sessions, wallets int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.sessions), t.wallets.Len()
}
