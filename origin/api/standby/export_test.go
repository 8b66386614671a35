package standby

// Open returns the number of calls under way.
func (p *Proxy) Open() int { return int(p.open.Load()) }
