package pgtest

// PID returns the ID of the server's main process. All its other processes are children of that one.
func (s *Server) PID() int { return s.cmd.Process.Pid }
