package activity

import "github.com/streamgate/streamgate/internal/model"

// Erase forgets the wallet of its current viewings. They still count as viewers.
func (t *Tracker) Erase(w model.Wallet) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, s := range t.sessions {
		if s.wallet == w {
			s.wallet = model.Wallet{}
		}
	}
}
