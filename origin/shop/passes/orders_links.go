package passes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/label"
)

// ordersPerWrite keeps a transaction below the database's limit.
const ordersPerWrite = 500

// NewOrder asks for a claim link. Only ID is required.
type NewOrder struct {
	ID    string `json:"order_id"`
	Name  string `json:"name"`
	Email string `json:"email"`
	Lasts int64  `json:"lasts_seconds"` // from the claim; 0 for the collection's time
	// Language is that of the emails. It is a tag such as de or pt-BR; one that the player lacks means English.
	Language locale.Language `json:"language"`
	// Again replaces a cancelled order by a new one with the same id.
	Again bool `json:"again"`
	// PaidUntil is when the pass ends, however late it is claimed. It replaces Lasts.
	PaidUntil time.Time `json:"-"`
}

// tidy returns the request as it is stored.
func (n NewOrder) tidy() (NewOrder, error) {
	name, err := label.TidyName(n.Name)
	n.Name, n.Email = name, strings.TrimSpace(n.Email)
	isAddress := walletlist.IsEmail(n.Email) && len(n.Email) <= walletlist.MaxEmail && n.Email == walletlist.Plain(n.Email)
	if n.Email != "" && !isAddress {
		return n, fault.At("origin/shop/passes", fault.Invalid, "/email", "want one email address")
	}

	language, badLanguage := ParseLanguage("/language", string(n.Language))
	if badLanguage != nil {
		return n, badLanguage
	}
	n.Language = language

	if !n.PaidUntil.IsZero() { // release 0.4 knows only Lasts
		n.Lasts = min(secondsUntil(n.PaidUntil), maxLasts)
	}
	return n, cmp.Or(err, checkLasts(n.Lasts))
}

// ParseLanguage reads a field of a request, which may be empty. A shop may pass on its buyer's language, so one that
// the player lacks is no error.
func ParseLanguage(field, text string) (locale.Language, error) {
	language := locale.Of(text)
	if text != "" && language == "" {
		return "", fault.At("origin/shop/passes", fault.Invalid, field, "want a language tag, such as de or pt-BR")
	}
	return language, nil
}

// secondsUntil is at least 1, because a pass that lasts 0 seconds lasts for ever.
func secondsUntil(t time.Time) int64 { return max(1, t.Unix()-time.Now().Unix()) }

// Links returns a claim link for each order. An order keeps its link and its terms, and a cancelled one stays
// cancelled unless NewOrder.Again is set. If the passes do not suffice for all, Links makes none.
func (s Orders) Links(contract model.Address, by account.Maker, wanted ...NewOrder) ([]Order, error) {
	const op = "origin/shop/passes.Links"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	var changes [][]record // those of an order are stored together
	var opened int
	keys, seen, used := make([]model.Hash, len(wanted)), map[model.Hash]bool{}, map[int64]bool{}
	for i, n := range wanted {
		o, known, err := c.orderFor(n.ID, used)
		n, bad := n.tidy()
		if err = cmp.Or(err, bad); err != nil {
			return nil, fault.Wrap(op, err)
		}
		keys[i] = o.Key
		if seen[o.Key] {
			continue
		}
		seen[o.Key] = true

		var records []record
		if known && n.Again && c.isCancelled(&o) {
			if records, err = c.setAside(o); err != nil {
				return nil, fault.Wrap(op, err)
			}
			readdressed := n.Name == "" && o.isReaddressedAfter(n)
			n.Name, n.Email = cmp.Or(n.Name, o.Name), cmp.Or(n.Email, o.Email)
			n.Language = cmp.Or(n.Language, o.Language)
			o, known = c.newOrder(n.ID, o.Generation, used), false
			o.Readdressed = readdressed
		}

		address := o.email()
		changed := c.setTerms(&o, n, known)
		if known {
			o.noteAddress(address, by)
			changed = c.noteReader(&o, by) || changed
		}

		wasRevoked := o.Ended && (c.passes[o.Number] == nil || o.Replacing)
		if !known || wasRevoked {
			o.Maker = by
			o.Ended = false
			o.nextLink()
			changed = true
			if !o.Replacing {
				opened++
			}
		}
		if changed {
			changes = append(changes, append(records, &o))
		}
	}
	if err := c.room("", opened); err != nil {
		return nil, fault.Wrap(op, err)
	}
	for some := range slices.Chunk(changes, ordersPerWrite) {
		if err := s.commit(c, slices.Concat(some...)...); err != nil {
			return nil, fault.Wrap(op, err)
		}
	}
	out := make([]Order, len(keys))
	for i, key := range keys {
		out[i] = c.view(c.orders[key])
	}
	return out, nil
}

// nextLink gives an order a new link, which ends the previous one.
func (o *order) nextLink() {
	o.Generation++
	o.ShownTo = nil
	if o.Generation > 1 {
		o.RelinkedAt = time.Now().UTC()
	}
}

// setTerms applies a request to an order, and reports whether that changed it. A known order takes only three changes:
// a new email address, unless its link was replaced; a later end of the paid period, while it is unclaimed; and a
// language, while it is unclaimed or has none.
func (c *collection) setTerms(o *order, n NewOrder, known bool) (changed bool) {
	isErased := o.ID == ""
	// The link may have been replaced because a stranger reads the old mailbox, and shops repeat their requests.
	keepsAddress := known && o.Generation > 1 && o.email() != ""
	if n.Email != "" && !isErased && !keepsAddress && n.Email != o.Email && !strings.EqualFold(n.Email, o.ID) {
		if known {
			o.Readdressed = o.isReaddressedAfter(n)
		}
		o.setEmail(n.Email)
		changed = true
	}
	isUnclaimed := c.passes[o.Number] == nil
	takesLanguage := !isErased && (isUnclaimed || o.Language == "")
	if takesLanguage && n.Language != "" && n.Language != o.Language {
		o.Language = n.Language
		changed = true
	}

	isExtended := isUnclaimed && !o.PaidUntil.IsZero() && n.PaidUntil.After(o.PaidUntil)
	if !known {
		o.Name = n.Name
	}
	if !known || isExtended || c.hasLapsed(o) {
		o.Lasts, o.PaidUntil = cmp.Or(n.Lasts, c.Lasts), n.PaidUntil
		changed = true
	}
	return changed
}

// noteLanguage takes the language of the browser that claims the pass. A buyer by card keeps hers, because the emails
// go to her even if she has given the link away.
func (o *order) noteLanguage(to Recipient) {
	isErased := o.ID == ""
	isBuyers := o.byCard && o.Language != ""
	if !isErased && !isBuyers {
		o.Language = cmp.Or(to.Language, o.Language)
	}
}

// setEmail notes when an address replaces another, because whoever reads the earlier mailbox may have used the link.
func (o *order) setEmail(address string) {
	before := o.email()
	o.Email = address
	if before != "" && walletlist.EmailKey(before) != walletlist.EmailKey(o.email()) {
		o.AddressChangedAt = time.Now().UTC()
	}
}

// isReaddressedAfter returns the order's Readdressed for when it has taken the address of a request.
func (o *order) isReaddressedAfter(n NewOrder) bool {
	if n.Email == "" || strings.EqualFold(n.Email, o.email()) {
		return o.Readdressed
	}
	return n.Name != o.Name
}

// hasLapsed reports whether the paid period of an order ended before it was claimed.
func (c *collection) hasLapsed(o *order) bool {
	return c.passes[o.Number] == nil && o.isOverAt(time.Now())
}

// isOverAt reports whether the order has a paid period that has ended.
func (o *order) isOverAt(now time.Time) bool { return !o.PaidUntil.IsZero() && !o.PaidUntil.After(now) }

// setAside returns the records that keep a cancelled order under a key that no id leads to. The id then names only the
// new order, so a second refund takes back the right pass. Needs s.mu.
func (c *collection) setAside(o order) ([]record, error) {
	if c.statusOf(&o).Phase == PhaseNotBurnt {
		return nil, fault.New("origin/shop/passes", fault.Conflict,
			"the earlier pass of this order could not be taken back: cancel the order again first")
	}
	o.Key = c.asideKey(o.Key, o.Number)
	pass := *c.passes[o.Number] // it is committed again so that it points to the new key
	return []record{&o, &pass}, nil
}

func (c *collection) asideKey(key model.Hash, number int64) model.Hash {
	return c.derive("earlier order", key.String(), number)
}

// firstOrder returns the first order that has had the id of one, even if that is set aside. Needs s.mu.
func (c *collection) firstOrder(o *order) *order {
	for attempt := 0; o != nil && !o.byCard; attempt++ { // it ends at the order's own number, or an unused one
		n := c.candidateNumber(o.Key, attempt)
		other := c.reserved[n]
		switch {
		case other != nil && other.Key == c.asideKey(o.Key, n):
			return other
		case other == o, other == nil && c.passes[n] == nil:
			return o
		}
	}
	return o
}

// EndLinks revokes the unused links for some token ids. Their orders can get new links.
func (s Orders) EndLinks(contract model.Address, numbers []int64) error {
	const op = "origin/shop/passes.EndLinks"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return err
	}
	var ended []record
	for _, n := range numbers {
		if was := c.reserved[n]; was != nil && (c.passes[n] == nil || was.Replacing) {
			o := *was
			o.Ended = true
			ended = append(ended, &o)
		}
	}
	for some := range slices.Chunk(ended, ordersPerWrite) {
		if err := s.commit(c, some...); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}

// Replace ends the link of an order, and returns a new one. If the pass was claimed, it leaves its wallet at once,
// and waits for whoever uses the new link.
func (s Orders) Replace(contract model.Address, by account.Maker, id string) (Order, error) {
	const op = "origin/shop/passes.Replace"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err != nil {
		return Order{}, fault.Wrap(op, err)
	}
	o, known, err := c.orderFor(id, map[int64]bool{})
	switch state := c.view(&o).State; {
	case err != nil:
	case !known:
		err = fault.At(op, fault.NotFound, "/order_id", "no such order")
	case state == OrderClaimed || state == OrderOpen || (state == OrderEnded && o.Replacing):
		o.Maker = by
		o.Ended = false
		o.Replacing = c.passes[o.Number] != nil
		o.nextLink()
		o.Withheld = true
		err = s.commitAndPark(c, &o)
	default:
		err = fault.New(op, fault.Conflict, "the order is %s, so its link cannot be replaced", state)
	}
	if err != nil {
		return Order{}, fault.Wrap(op, err)
	}
	return c.view(&o), nil
}

// commitAndPark stores an order whose link was replaced, and begins to take its pass from its holder. Needs s.mu.
func (s Orders) commitAndPark(c *collection, o *order) error {
	p := c.passes[o.Number]
	if p == nil || cmp.Or(p.moving(), p.owner()) == p.parking() {
		return s.commit(c, o)
	}

	p, err := p.with(change{Kind: move, From: p.owner(), To: p.parking(), ByTeam: true})
	if err != nil {
		return err
	}
	return s.commit(c, o, p)
}

// noteReader reports whether somebody has been given the unused link of an order for the first time. Needs s.mu.
func (c *collection) noteReader(o *order, by account.Maker) bool {
	isUnused := c.passes[o.Number] == nil || o.Replacing
	if !isUnused || by.By == o.Maker.By || slices.Contains(o.ShownTo, by.By) {
		return false
	}
	o.ShownTo = append(slices.Clone(o.ShownTo), by.By)
	return true
}

func (o *order) noteAddress(before string, by account.Maker) {
	if walletlist.EmailKey(before) != walletlist.EmailKey(o.email()) {
		o.AddressBy = by.By
	}
}

// Distrust prepares the revocation of what some actors have made. A shop's key can also read the link of any other order, and
// change its address. So the unused links that one was given become its own, and an address that one has set gets no email
// about the pass until the team sends the link there.
func (s Orders) Distrust(isRevoked func(actor string) bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, c := range s.collections {
		var changed []record
		for _, was := range c.orders {
			o := *was
			if i := slices.IndexFunc(o.ShownTo, isRevoked); i >= 0 && !isRevoked(o.Maker.By) {
				o.Maker = account.Maker{By: o.ShownTo[i]}
			}
			if o.AddressBy != "" && isRevoked(o.AddressBy) {
				o.Withheld, o.AddressBy = true, ""
			}
			if o.Maker != was.Maker || o.AddressBy != was.AddressBy {
				changed = append(changed, &o)
			}
		}

		for some := range slices.Chunk(changed, ordersPerWrite) {
			if err := s.commit(c, some...); err != nil {
				return fault.Wrap("origin/shop/passes.Distrust", err)
			}
		}
	}
	return nil
}
