package live

import (
	"encoding/hex"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
)

const (
	// keyHistoryKeep is how long a key is remembered after its last change: long enough for a yearly show.
	keyHistoryKeep = 400 * 24 * time.Hour
	// maxShowsOfKey is how many of the shows that a key has led to are remembered.
	maxShowsOfKey = 64

	keyRowPrefix  = "key/"  // and the hash in hex: a keyHistory
	showRowPrefix = "show/" // and the video's id: the hash of the last key that it had
)

// keyHistory is what is remembered about a stream key once it has left a show. It opens nothing: only the record of an
// open show does.
type keyHistory struct {
	Hash   []byte        `json:"hash"`
	Maker  account.Maker `json:"maker"`
	MadeAt time.Time     `json:"made_at"`
	// Shows are those that it has led to, the latest last.
	Shows   []model.VideoID `json:"shows"`
	Retired retirement      `json:"retired,omitempty"`
}

// retirement is why a key can never be used again.
type retirement string

const (
	stillUsable retirement = ""
	wasReset    retirement = "reset"
	wasRevoked  retirement = "revoked"
)

func (k *keyHistory) latestShow() model.VideoID { return k.Shows[len(k.Shows)-1] }

// leadTo makes a show the key's latest.
func (k *keyHistory) leadTo(id model.VideoID) {
	k.Shows = append(slices.DeleteFunc(k.Shows, func(other model.VideoID) bool { return other == id }), id)
	k.Shows = k.Shows[max(0, len(k.Shows)-maxShowsOfKey):]
}

func keyRow(hash []byte) []byte { return []byte(keyRowPrefix + hex.EncodeToString(hash)) }

func parseKeyHistory(raw []byte) (*keyHistory, error) {
	var k keyHistory
	if err := json.Unmarshal(raw, &k); err != nil || len(k.Shows) == 0 {
		return nil, fault.New("origin/ingest/live.parseKeyHistory", fault.Corrupt, "malformed row of a stream key")
	}
	return &k, nil
}

// keyWithHash returns the history of a key, nil if it has none.
func (r rows) keyWithHash(hash []byte) (*keyHistory, error) {
	raw, err := r.keys.Get(keyRow(hash))
	if err != nil {
		return nil, unlessMissing(err)
	}
	return parseKeyHistory(raw)
}

// lastKeyOf returns the history of the key that has left a show last, nil if there is none.
func (r rows) lastKeyOf(id model.VideoID) (*keyHistory, error) {
	hash, err := r.keys.Get([]byte(showRowPrefix + id))
	if err != nil {
		return nil, unlessMissing(err)
	}
	return r.keyWithHash(hash)
}

// currentKeyOf returns the history of the key in a show's record, which it begins if there is none.
func (r rows) currentKeyOf(id model.VideoID, rec record) (*keyHistory, error) {
	k, err := r.keyWithHash(rec.KeyHash)
	if err == nil && k == nil {
		k = &keyHistory{Hash: rec.KeyHash, Maker: rec.KeyMaker, MadeAt: rec.KeyMadeAt, Shows: []model.VideoID{id}}
	}
	return k, err
}

func (r rows) eachKey(fn func(*keyHistory)) error {
	return r.keys.Scan([]byte(keyRowPrefix), nil, func(_, raw []byte) (bool, error) {
		k, err := parseKeyHistory(raw)
		if err == nil {
			fn(k)
		}
		return true, err
	})
}

// putKey stores the history of a key that leaves a show.
func (r rows) putKey(t *kv.Txn, k *keyHistory, leaves model.VideoID) error {
	raw, err := json.Marshal(k)
	if err != nil {
		return err
	}
	if err := t.PutTTL(r.keys, keyRow(k.Hash), raw, keyHistoryKeep); err != nil {
		return err
	}
	return t.PutTTL(r.keys, []byte(showRowPrefix+leaves), k.Hash, keyHistoryKeep)
}

func unlessMissing(err error) error {
	if fault.KindOf(err) == fault.NotFound {
		return nil
	}
	return err
}
