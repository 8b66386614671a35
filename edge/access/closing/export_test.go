package closing

// Limit sets how many closed sessions a registry accepts. It is crowded at half of that, and learns twice as many. Call
// it before Run.
func (b *Registry) Limit(n int) { b.closed.limits = limits{crowded: n / 2, own: n, all: 2 * n} }

// MaxPending is how many closings of each kind may wait for an origin.
const MaxPending = maxPending
