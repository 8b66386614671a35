package migrate

import "context"

// ChangedRows returns a function that copies the changed rows of an origin to a destination, as Move does several times.
func ChangedRows(from Origin, to *Destination) func(context.Context) (int, error) {
	return (&move{from: from, to: to, report: func(Progress) {}}).changedRows
}
