package ledger

import (
	"cmp"
	"time"

	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
)

// pushed handles a batch that a publisher sent without a request. It may move the head, but it never
// confirms the chain.
func (s *State) pushed(now time.Time, e pushed) []effect {
	n := s.nodes[e.From]
	if n == nil || n.feeds[e.Batch.Feed] == nil {
		return nil // not in our view yet; the publisher will send it again
	}
	res := n.feeds[e.Batch.Feed].Push(e.Batch)
	if res.Pull {
		n.pullSoon(now)
	}
	return s.takeBatch(e.From, n, e.Batch, res)
}

// pulled handles the answer to a pull. An answer that brings a feed up to date also confirms
// its chain.
func (s *State) pulled(now time.Time, e pulled) []effect {
	n := s.nodes[e.From]
	if n == nil || n.turn != e.Turn {
		return nil // from a previous process
	}
	n.asking = false
	n.due = now.Add(s.pullEvery)
	if n.pullAgain {
		n.pullAgain = false
		n.due = now.Add(retryPause)
	}
	var out []effect
	for _, page := range e.Pages {
		r := n.feeds[page.Feed]
		if r == nil {
			continue
		}
		res := r.Page(page)
		if res.Pull {
			n.due = now // more entries follow
			if len(res.Entries) == 0 {
				n.due = now.Add(retryPause)
			}
		}
		out = append(out, s.takeBatch(e.From, n, page, res)...)
		if res.Current && page.Feed == CatalogFeed {
			n.catalogAt = e.Asked
		}
		if res.Current && page.View != nil {
			out = append(out, s.noteAnswer(chainOf(page.Feed), e.From, page.View.Head)...)
			out = append(out, s.noteRest(chainOf(page.Feed), page.View, e.Asked)...)
			out = append(out, s.confirmIfCovered(now, e.From, n, page, n.named[page.Feed], e.Asked)...)
		}
	}
	return out
}

// takeBatch reports the new entries of a batch, then its head, then any gap. It saves the cursor
// last, so that entries that were not reported before a crash are delivered again.
func (s *State) takeBatch(from model.NodeName, n *node, b fanout.Batch, res fanout.Result) []effect {
	id, key := chainOf(b.Feed), feedKey{from, b.Feed}
	out, missed := s.readEntries(id, from, res.Entries)
	if res.Gap {
		missed = "cursor"
		delete(s.covered, key) // the publisher's filter may have been lost with its journal
	}
	if c := s.chains[id]; c != nil && res.Current && b.View != nil && b.View.Head.Chain == id {
		c.heads[from] = b.View.Head
		out = append(out, c.electHead()...)
		if !s.seenFeeds[key] {
			// The changes up to the cursor were reported to the previous process, not to this one.
			// Sessions of this process may have been decided at older blocks.
			s.seenFeeds[key] = true
			missed = cmp.Or(missed, "start")
		}
	}
	if missed != "" {
		// After the head, because the new decisions must be based on it.
		out = append(out, reportGap{Chain: id, Why: missed})
	}
	if res.Ack != nil {
		out = append(out, sendAck{from, *res.Ack})
	}
	if res.Gap || len(res.Entries) > 0 {
		out = append(out, saveCursor{key, n.feeds[b.Feed].Cursor()})
	}
	return out
}

// readEntries turns entries into effects. Missed is not empty if an entry cannot be read, because
// that change may have ended a right. The newest block with a change becomes the head before the
// changes are reported.
func (s *State) readEntries(id model.ChainID, from model.NodeName, entries []fanout.Entry) (out []effect, missed string) {
	c := s.chains[id]
	for _, entry := range entries {
		ef := readEntry(id, entry)
		if ef == nil {
			missed = "unreadable"
			continue
		}
		if change, ok := ef.(reportChange); ok && c != nil {
			c.noteChange(from, change.Change)
		}
		out = append(out, ef)
	}
	if c != nil {
		if newest := c.newestReported(); newest.Number > c.head.Number {
			out = append([]effect{raiseHead{newest}}, out...)
		}
	}
	return out, missed
}

// readEntry returns nil for an entry that cannot be read or does not belong to the feed.
func readEntry(id model.ChainID, e fanout.Entry) effect {
	c, err := codec.DecodeChange(e.Payload)
	switch {
	case err == nil && c.Catalog != nil && id == 0:
		return reportVideo{*c.Catalog}
	case err == nil && c.Ownership != nil && id != 0 && c.Ownership.Block.Chain == id:
		return reportChange{*c.Ownership, e.Trace}
	}
	return nil
}
