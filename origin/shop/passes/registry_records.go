package passes

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

// Config.Records has all but the collections and first gifts of Config.Store. A key is the address of the collection,
// one of these kinds, and an id. Paid terms sort before their orders, and those before their passes.
const (
	validityRow     = 'c'
	profileRow      = 'd'
	paidRow         = 'k'
	orderRow        = 'o'
	passRow         = 'p'
	recoveryRow     = 'r'
	saleRow         = 's'
	tokenSaleRow    = 't'
	emailAccountRow = 'a'
	emailLoginRow   = 'e'
)

// record is a row of Config.Records.
type record interface{ key() []byte }

// validity is how long the passes of a collection last.
type validity struct {
	Seconds int64 `json:"lasts_seconds"`
}

func (validity) key() []byte { return []byte{validityRow} }
func (o *order) key() []byte { return append([]byte{orderRow}, o.Key[:]...) }
func (p *pass) key() []byte  { return binary.BigEndian.AppendUint64([]byte{passRow}, uint64(p.Number)) }

func (s *sale) key() []byte {
	if s.isForToken() {
		return append([]byte{tokenSaleRow}, s.Contract[:]...)
	}
	return append([]byte{saleRow}, s.Contract[:]...)
}

// saveAll stores all records or none. Needs s.mu.
func (s *registry) saveAll(all map[*collection][]record) error {
	var keys, values [][]byte
	for c, records := range all {
		for _, r := range records {
			raw, err := json.Marshal(r)
			if err != nil {
				return err
			}
			keys = append(keys, slices.Concat(c.Contract[:], r.key()))
			values = append(values, raw)
		}
	}
	if len(keys) == 0 {
		return nil
	}

	if err := s.domains.Save(); err != nil {
		return err
	}
	return s.cfg.Records.PutAll(keys, values)
}

// commit stores new versions of records, and only then makes them the current ones. Needs s.mu.
func (s *registry) commit(c *collection, records ...record) error {
	return s.commitAll(map[*collection][]record{c: records})
}

// commitAll is commit for several collections.
func (s *registry) commitAll(all map[*collection][]record) error {
	if err := s.saveAll(all); err != nil {
		return err
	}

	for c, records := range all {
		for _, r := range records {
			s.keepAndTally(c, r)
			s.announce(c, r)
		}
	}
	s.notify()
	return nil
}

// announce reports a committed record, if it is an order or the pass of one.
func (s *registry) announce(c *collection, r record) {
	o, _ := r.(*order)
	if p, isPass := r.(*pass); isPass {
		o = p.order
	}
	if o != nil {
		s.onChange(Change{OrderRef: OrderRef{c.Contract, o.Number}, ID: o.ID, IsCancelled: c.isCancelled(o)})
	}
}

// keepAndTally is keep for a collection that has been loaded.
func (s *registry) keepAndTally(c *collection, r record) {
	switch r := r.(type) {
	case *order:
		c.retally(r.Number, func() { s.keep(c, r) })
	case *pass:
		c.retally(r.Number, func() { s.keep(c, r) })
	default:
		s.keep(c, r)
	}
}

// keep puts a record into memory. Pointers to its previous version stay valid, and see the new one.
func (s *registry) keep(c *collection, r record) {
	switch r := r.(type) {
	case *validity:
		c.Lasts = r.Seconds
	case *profile:
		c.profile = r
	case *recovery:
		c.RecoveryByMail = r.ByMail
	case *emailLogin:
		c.EmailLogin = r.IsOn
		s.indexAccounts(c)
	case *emailAccount:
		c.accounts[r.Wallet] = true
		s.indexAccounts(c)
	case *paidTerms:
		c.paid[r.Number] = *r
	case *order:
		var buyer model.Hash
		if was := c.orders[r.Key]; was != nil {
			buyer = was.buyer()
			delete(s.links, linkKey(c.secret(was)))
		}
		_, r.byCard = c.paid[r.Number]
		r = put(c.orders, r.Key, r)
		c.reserved[r.Number], s.links[linkKey(c.secret(r))] = r, link{c, r}
		s.indexBuyer(link{c, r}, buyer)
	case *pass:
		r.order = c.reserved[r.Number]
		r.free = r.order != nil && !r.order.Sale.IsZero()
		put(c.passes, r.Number, r)
		if r.Passkey != (passkey.Key{}) {
			s.factories[c.Chain] = cmp.Or(s.factories[c.Chain], Waiting)
		}
	case *sale:
		put(c.sales, r.Contract, r)
	}
}

func put[K comparable, V any](all map[K]*V, key K, v *V) *V {
	if all[key] == nil {
		all[key] = new(V)
	}
	*all[key] = *v
	return all[key]
}

// addGifts commits the minting of passes, each in its bucket. Needs s.mu.
func (s *registry) addGifts(c *collection, all []*pass) error {
	var numbered []*pass
	var others []record
	for _, p := range all {
		if p.Number <= maxNumbered {
			numbered = append(numbered, p)
		} else {
			others = append(others, p)
		}
	}
	if err := s.commit(c, others...); err != nil || len(numbered) == 0 {
		return err
	}
	if err := saveGifts(s.cfg.Store, c.Contract, numbered...); err != nil {
		return err
	}
	for _, p := range numbered {
		s.keepAndTally(c, p)
		c.numbered = max(c.numbered, p.Number)
	}
	return nil
}

// loadRecord adds a row of Config.Records to its collection.
func (s *registry) loadRecord(key, value []byte) (bool, error) {
	const op = "origin/shop/passes.loadRecord"
	var at model.Address
	if len(key) <= copy(at[:], key) {
		return false, fault.New(op, fault.Corrupt, "key of %d bytes", len(key))
	}
	c := s.collections[at]
	if c == nil {
		return true, nil // the origin died between the first records and their collection
	}
	var r record
	switch key[len(at)] {
	case validityRow:
		r = &validity{}
	case profileRow:
		r = &profile{}
	case paidRow:
		r = &paidTerms{}
	case orderRow:
		r = &order{}
	case passRow:
		r = &pass{}
	case recoveryRow:
		r = &recovery{}
	case emailLoginRow:
		r = &emailLogin{}
	case emailAccountRow:
		r = &emailAccount{}
	case saleRow, tokenSaleRow:
		r = &sale{}
	default:
		return true, nil
	}
	if err := json.Unmarshal(value, r); err != nil {
		return false, fault.New(op, fault.Corrupt, "record %x: %w", key, err)
	}
	if p, ok := r.(*pass); ok && c.passes[p.Number] != nil {
		c.passes[p.Number].history = p.history // Config.Store says how far its minting is
	} else {
		s.keep(c, r)
	}
	return true, nil
}
