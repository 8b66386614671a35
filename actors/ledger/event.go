package ledger

import (
	"time"

	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
)

// publisher is a node that publishes feeds.
type publisher struct {
	Name        model.NodeName
	Incarnation uint64
	Feeds       map[string]fanout.Cursor // with the cursors saved on disk
}

// feedKey names a feed of one publisher.
type feedKey struct {
	Publisher model.NodeName
	Feed      string
}

// event is a fact that the ledger learns.
type event interface{ event() }

type (
	// membersChanged lists the publishers in the new view.
	membersChanged struct{ Publishers []publisher }
	// contractsNeeded lists the contracts that the edge's sessions depend on now.
	contractsNeeded struct {
		Contracts map[model.ChainID][]model.Address
	}
	// pushed is a batch that a publisher sent without a request.
	pushed struct {
		From  model.NodeName
		Batch fanout.Batch
	}
	// pulled is the answer to a pull.
	pulled struct {
		From  model.NodeName
		Turn  uint64    // number of the pull
		Asked time.Time // when the pull was sent
		Pages []fanout.Batch
	}
	// pullFailed reports a pull that got no answer.
	pullFailed struct {
		From model.NodeName
		Turn uint64
	}
	// chainWanted reports that somebody needs a chain that rests.
	chainWanted struct{}
	// ticked reports that the time given by State.nextTick has come.
	ticked struct{}
)

func (membersChanged) event()  {}
func (contractsNeeded) event() {}
func (pushed) event()          {}
func (pulled) event()          {}
func (pullFailed) event()      {}
func (chainWanted) event()     {}
func (ticked) event()          {}

// effect is an order to the shell, which carries out effects in sequence.
type effect interface{ effect() }

type (
	// reportChange reports a change of ownership to the sessions.
	reportChange struct {
		Change model.OwnershipChange
		Trace  string
	}
	// reportVideo reports a change in the catalog to the sessions.
	reportVideo struct{ Change codec.CatalogChange }
	// reportGap reports that changes of a chain (0: of the catalog) may have been missed.
	reportGap struct {
		Chain     model.ChainID
		Why       string          // "cursor", "start", "unreadable" or "contract"
		Contracts []model.Address // nil for all
	}
	// raiseHead raises the minimum block of new questions to that of the changes reported next.
	// Otherwise a session that opens in between could be decided at an older block.
	raiseHead struct{ Block model.BlockRef }
	// setHead sets the chain's head and reports it to the sessions.
	setHead struct{ Head model.BlockRef }
	// confirmChain sets when the chain's head was last confirmed.
	confirmChain struct {
		Chain model.ChainID
		At    time.Time
	}
	// noteResting sets when a watcher last said that the chain rests.
	noteResting struct {
		Chain model.ChainID
		At    time.Time
	}
	// reportStale reports that the head was not confirmed for Config.StaleAfter, and
	// reportRecovered that it is confirmed again.
	reportStale     struct{ Chain model.ChainID }
	reportRecovered struct{ Chain model.ChainID }
	// saveCursor writes a cursor to disk.
	saveCursor struct {
		Key    feedKey
		Cursor fanout.Cursor
	}
	// sendAck acknowledges a batch.
	sendAck struct {
		To  model.NodeName
		Ack fanout.Ack
	}
	// sendPull asks a publisher for the entries after the cursors.
	sendPull struct {
		To        model.NodeName
		Turn      uint64
		Cursors   map[string]fanout.Cursor
		Contracts map[string][]model.Address // to be watched, by feed
	}
)

func (reportChange) effect()    {}
func (reportVideo) effect()     {}
func (reportGap) effect()       {}
func (raiseHead) effect()       {}
func (setHead) effect()         {}
func (confirmChain) effect()    {}
func (noteResting) effect()     {}
func (reportStale) effect()     {}
func (reportRecovered) effect() {}
func (saveCursor) effect()      {}
func (sendAck) effect()         {}
func (sendPull) effect()        {}
