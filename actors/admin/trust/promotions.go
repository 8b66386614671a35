package trust

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"path/filepath"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxPromotions bounds the databases in a record. A cluster has one, and another after each restore.
	maxPromotions = 256
	// maxPromotionBytes bounds a region and a proof. Gossip has no room for a longer region.
	maxPromotionBytes = 576
)

// FileIn returns the path of the record in a node's data folder.
func FileIn(dataDir string) string { return filepath.Join(dataDir, "trust.json") }

// ReadPromotions returns the promotions that the node with this data folder knows. It changes nothing.
func ReadPromotions(dataDir string) (model.ReplicaPromotions, error) {
	const op = "actors/admin/trust.ReadPromotions"
	raw, err := readFile(FileIn(dataDir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}

	r, err := read(FileIn(dataDir), raw)
	return r.Promotions, fault.Wrap(op, err)
}

// Replaced reports whether a replica has been promoted in place of this copy of a database.
func (b *Store) Replaced(d model.Database) bool { return b.Record().Promotions.Replaced(d) }

// Promote adds the promotion of this origin's database to the record. Run sends it to all nodes.
func (s *Sync) Promote(id model.DatabaseID, p model.ReplicaPromotion) error {
	return s.store.learn(Record{Promotions: model.ReplicaPromotions{id: p}})
}

// takePromotion learns a promotion from any node. Only its proof keeps a compromised edge from stopping the origin.
func (s *Sync) takePromotion(m *v1.ReplicaPromotion, from model.NodeName) error {
	id := model.DatabaseID(m.GetDatabase())
	p := promotionsFromWire(m)[id]
	if s.IsGenuine == nil || !s.IsGenuine(id, p) {
		return fault.New("actors/admin/trust.takePromotion", fault.Forbidden, "the promotion that node %q reports has no valid proof", from)
	}
	return s.Promote(id, p)
}

// tellFenced tells the leaders of replaced databases about the promotion, because they may not reach the new leader.
// It reports whether all have confirmed it.
func (s *Sync) tellFenced(ctx context.Context) bool {
	allKnow := true
	for _, n := range s.others("") {
		if !n.Fenced {
			continue
		}

		p := s.store.Record().Promotions[n.Database.ID]
		within, cancel := context.WithTimeout(ctx, askTimeout)
		_, err := s.asker.Ask(within, n, kit.Operate, &v1.TrustRequest{Promotion: promotionToWire(n.Database.ID, p)})
		cancel()
		if err != nil {
			s.log.Debug("fenced origin not told yet", zap.String("peer", string(n.Name)), zap.Error(err))
			allKnow = false
		}
	}
	return allKnow
}

// mergePromotions keeps the later promotion of each database.
func mergePromotions(a, b model.ReplicaPromotions) model.ReplicaPromotions {
	if len(a) == 0 {
		return maps.Clone(b)
	}

	out := maps.Clone(a)
	for id, p := range b {
		if cmp.Or(cmp.Compare(p.At, out[id].At), cmp.Compare(p.Proof, out[id].Proof)) > 0 {
			out[id] = p
		}
	}
	return out
}

func checkPromotions(all model.ReplicaPromotions) error {
	const op = "actors/admin/trust.checkPromotions"
	if len(all) > maxPromotions {
		return fault.New(op, fault.TooLarge, "trust record has promotions of %d databases, limit %d", len(all), maxPromotions)
	}

	for id, p := range all {
		if id == 0 || p.At <= 0 || len(p.Region)+len(p.Proof) > maxPromotionBytes {
			return fault.New(op, fault.Invalid, "the promotion of database %d is malformed", id)
		}
	}
	return nil
}

func promotionToWire(id model.DatabaseID, p model.ReplicaPromotion) *v1.ReplicaPromotion {
	return &v1.ReplicaPromotion{Database: uint64(id), AtUnixMillis: p.At, Region: p.Region, Proof: p.Proof}
}

func promotionsFromWire(all ...*v1.ReplicaPromotion) model.ReplicaPromotions {
	if len(all) == 0 {
		return nil
	}

	out := model.ReplicaPromotions{}
	for _, m := range all {
		out[model.DatabaseID(m.GetDatabase())] = model.ReplicaPromotion{At: m.GetAtUnixMillis(), Region: m.GetRegion(), Proof: m.GetProof()}
	}
	return out
}
