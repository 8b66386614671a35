package closing

// Limit sets how many closings a book holds. Call it before Run.
func (b *Book) Limit(n int) { b.limit = n }
