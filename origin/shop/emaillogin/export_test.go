package emaillogin

// TakeRequests does what Run would with those that wait.
func (s *Service) TakeRequests() error {
	for len(s.requests) > 0 {
		if err := s.sendCode(<-s.requests); err != nil {
			return err
		}
	}
	return nil
}
