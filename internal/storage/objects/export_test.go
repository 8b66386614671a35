package objects

import "time"

// SetStall sets how long a body may make no progress.
func SetStall(s Store, d time.Duration) { s.(*bucket).stall = d }
