package origin

import (
	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/origin/catalog"
)

// journal converts the journal of the catalog for the ledger, which pushes it to the edges.
type journal struct{ *catalog.Feed }

// Read implements actors/ledger.Journal.
func (j journal) Read(after uint64, limit int) ([]ledger.Entry, error) {
	in, err := j.Feed.Read(after, limit)
	if err != nil {
		return nil, err
	}
	out := make([]ledger.Entry, 0, len(in))
	for _, e := range in {
		entry, err := ledger.CatalogEntry(e.Seq, e.Payload)
		if err != nil {
			return nil, err
		}
		out = append(out, entry)
	}
	return out, nil
}

// catalogFeed returns the feed that this origin publishes.
func (r *role) catalogFeed() ledger.Feed {
	return ledger.Feed{Name: ledger.CatalogFeed, Journal: journal{r.catalog.Feed()}, Closings: func() ledger.Mark {
		at := r.catalog.LastClosing()
		return ledger.Mark{Generation: at.Generation, Seq: at.Seq}
	}}
}
