package closing

// Limit sets how many closings a registry holds. Call it before Run.
func (b *Registry) Limit(n int) { b.limit = n }
