package rollout

import (
	"encoding/binary"
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// maxHistory is how many rollouts are kept.
const maxHistory = 20

// load returns the stored plans, newest first.
func load(b *kv.Bucket) (plans []*Plan, err error) {
	const op = "actors/admin/rollout.load"
	err = b.ScanAll(func(key, value []byte) (bool, error) {
		p := new(Plan)
		if err := json.Unmarshal(value, p); err != nil {
			return false, fault.New(op, fault.Corrupt, "rollout %x: %w", key, err)
		}
		plans = append(plans, p)
		return true, nil
	})
	slices.Reverse(plans)
	return plans, fault.Wrap(op, err)
}

// store writes a plan with the fields that another release has added to it, and deletes the one that it pushes
// out of the history.
func store(b *kv.Bucket, p *Plan) error {
	return fault.Wrap("actors/admin/rollout.store", b.Update(func(t *kv.Txn) error {
		old, err := t.Get(b, keyOf(p.ID))
		if err != nil && fault.KindOf(err) != fault.NotFound {
			return err
		}
		value, err := compat.Rewrite(old, p)
		if err != nil {
			return err
		}
		if old == nil && p.ID > maxHistory {
			if err := t.Delete(b, keyOf(p.ID-maxHistory)); err != nil {
				return err
			}
		}
		return t.Put(b, keyOf(p.ID), value)
	}))
}

func keyOf(id int) []byte { return binary.BigEndian.AppendUint64(nil, uint64(id)) }
