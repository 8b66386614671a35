package lease

// Len returns the number of leases that have keys.
func (s *Store) Len() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, l := range s.leases {
		if l.keys != nil {
			n++
		}
	}
	return n
}
