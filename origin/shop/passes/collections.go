package passes

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
)

// The limits of a collection, whose records are all in memory.
const (
	// maxPasses is the largest supply, and that of a collection without one. One sale may take all, so it must not exceed saleRange.
	maxPasses = 100_000
	// maxRecords limits its passes and its orders, including those that were taken back or cancelled.
	maxRecords = 250_000
	// warnFrom is the share of either from which it has a warning. The alert StreamGatePassesNearlyFull has the same.
	warnFrom = 0.8
)

// Collections creates and describes the contracts of passes.
type Collections struct{ *registry }

// Chains lists the chains on which passes can be made, the preferred one first.
func (s Collections) Chains() []model.ChainID { return s.cfg.Chains }

// NewCollection is what a creator asks for. Only Name is required.
type NewCollection struct {
	Name, Symbol string
	Supply       uint64 // the most passes there will be; 0 for no limit
	Lasts        int64  // how many seconds a pass is valid; 0 for ever
	Chain        model.ChainID
	Profile      Profile
	Approve      ProfileApproval
	By           string // who asked
	Key          string // the request's idempotency key, if it has one
}

func badInName(r rune) bool { return !unicode.IsPrint(r) }

func badInSymbol(r rune) bool {
	return r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r)
}

// Create starts to deploy a collection. Its address is known at once. A retry returns the same collection,
// and deploys it again if it has failed.
func (s Collections) Create(n NewCollection) (Collection, error) {
	const op = "origin/shop/passes.Create"
	n.Name = strings.Join(strings.Fields(n.Name), " ")
	switch {
	case n.Name == "" || len([]rune(n.Name)) > maxName || strings.ContainsFunc(n.Name, badInName):
		return Collection{}, fault.At(op, fault.Invalid, "/name", "want a name of 1 to %d printable characters", maxName)
	case len(n.Symbol) > maxSymbol || strings.ContainsFunc(n.Symbol, badInSymbol):
		return Collection{}, fault.At(op, fault.Invalid, "/symbol", "want up to %d letters and digits", maxSymbol)
	case checkLasts(n.Lasts) != nil:
		return Collection{}, checkLasts(n.Lasts)
	case n.Supply > maxPasses:
		return Collection{}, fault.At(op, fault.Invalid, "/supply", "%d passes, limit %d", n.Supply, maxPasses)
	}
	wanted, err := s.checkProfile(n.Profile)
	if err != nil {
		return Collection{}, err
	}

	if n.Chain == 0 {
		n.Chain = s.cfg.Chains[0]
	}
	payer := s.cfg.Payers[n.Chain]
	if payer == nil {
		return Collection{}, fault.At(op, fault.Invalid, "/chain", "passes are not sponsored on chain %d, only on %v", n.Chain, s.cfg.Chains)
	}

	c := s.cfg.newCollection(Collection{Chain: n.Chain, Name: n.Name, Symbol: n.Symbol, Supply: n.Supply, Lasts: n.Lasts,
		State: Waiting, CreatedAt: time.Now().UTC().Truncate(time.Second), CreatedBy: n.By})
	if c.Symbol == "" {
		c.Symbol = symbolOf(n.Name)
	}
	if n.Key != "" {
		c.request = evm.Keccak256([]byte(n.Key))
	}
	_, _ = rand.Read(c.Salt[:]) // never returns an error
	c.profile = s.firstProfile(c, wanted)
	code := c.code()
	c.Salt = adoption.SignSalt(s.cfg.Key, c.Chain, c.Salt, code, c.terms())
	c.Contract = payer.AddressOf(c.Salt, code)

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, earlier := range s.collections {
		if c.repeats(earlier) {
			err := s.retry(earlier)
			return earlier.summary(), fault.Wrap(op, err)
		}
	}
	if len(s.collections) >= maxCollections {
		return Collection{}, fault.New(op, fault.TooMany, "the limit of %d collections is reached", maxCollections)
	}

	if err := n.Approve.ask(c.Contract, Profile{}, wanted); err != nil {
		return Collection{}, err
	}

	var records []record
	if c.Lasts > 0 {
		records = append(records, &validity{c.Lasts})
	}
	if c.profile != nil {
		records = append(records, c.profile)
	}
	if err := s.addCollection(c, records); err != nil {
		return Collection{}, fault.Wrap(op, err)
	}
	return c.summary(), nil
}

// addCollection stores a new collection after its first records, which it must have in memory. Needs s.mu.
func (s *registry) addCollection(c *collection, records []record) error {
	if err := s.saveAll(map[*collection][]record{c: records}); err != nil {
		return err
	}
	if err := saveCollection(s.cfg.Store, c.Collection); err != nil {
		return err
	}

	s.collections[c.Contract] = c
	s.index(c)
	s.notify()
	return nil
}

// repeats reports whether c is a retry of the request that made an earlier collection. The key is stored with the
// collection, because the API's stored reply is lost if the origin dies right after Create.
func (c *collection) repeats(earlier *collection) bool {
	if c.Chain != earlier.Chain || c.Name != earlier.Name || c.Symbol != earlier.Symbol || c.Supply != earlier.Supply ||
		c.Lasts != earlier.Lasts || c.wantedProfile() != earlier.wantedProfile() {
		return false
	}
	if earlier.State == Failed { // gates may name its address already
		return earlier.Detail != otherKey
	}
	if c.request != earlier.request || c.CreatedBy != earlier.CreatedBy {
		return false
	}
	if c.request != (model.Hash{}) {
		return true
	}
	unused := len(earlier.passes)+len(earlier.orders)+len(earlier.sales) == 0
	return unused && (earlier.State != Done || c.CreatedAt.Sub(earlier.CreatedAt) < retryWindow)
}

// symbolOf makes a symbol from the first letters of a name.
func symbolOf(name string) string {
	var out strings.Builder
	for _, word := range strings.Fields(name) {
		if r := rune(strings.ToUpper(word)[0]); r <= unicode.MaxASCII && unicode.IsLetter(r) && out.Len() < maxSymbol {
			out.WriteRune(r)
		}
	}
	if out.Len() < 2 {
		return "PASS"
	}
	return out.String()
}

// Retry begins to deploy a failed collection again, at the same address. For any other, it changes nothing.
func (s Collections) Retry(contract model.Address) (Collection, error) {
	return s.summaryAfter(contract, s.retry)
}

// retry needs s.mu.
func (s Collections) retry(c *collection) error {
	if c.State != Failed {
		return nil
	}
	if c.payer == nil {
		return errNoPayer(c)
	}
	defer s.notify()
	return s.setState(c, Waiting, "", "")
}

// SetRecovery switches recovery by email on or off.
func (s Collections) SetRecovery(contract model.Address, byMail bool) (Collection, error) {
	return s.summaryAfter(contract, func(c *collection) error { return s.commit(c, &recovery{byMail}) })
}

// List returns all collections, newest first.
func (s Collections) List() []Collection {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := make([]Collection, 0, len(s.collections))
	for _, c := range s.collections {
		out = append(out, c.summary())
	}
	slices.SortFunc(out, func(a, b Collection) int { return b.CreatedAt.Compare(a.CreatedAt) })
	return out
}

// Get returns a collection; NotFound if this origin did not deploy it.
func (s Collections) Get(contract model.Address) (Collection, error) {
	return s.summaryAfter(contract, func(*collection) error { return nil })
}

// summaryAfter calls change with s.mu, and returns the collection as it is then.
func (s Collections) summaryAfter(contract model.Address, change func(*collection) error) (Collection, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return Collection{}, err
	}

	err = change(c)
	return c.summary(), fault.Wrap("origin/shop/passes", err)
}

// Made reports whether a contract is a collection of this origin.
func (s Collections) Made(contract model.TokenRef) bool {
	_, ok := s.made.Load(contract)
	return ok
}

func (c *collection) summary() Collection {
	out := c.Collection
	out.Given = c.tally.given
	out.Left = c.left()
	out.Warning = c.warning()
	out.HasSales = len(c.sales) > 0
	if c.profile != nil {
		status := c.profile.ProfileStatus
		if changes := c.profileChanges(); changes != "" && status.State == Done {
			status.State = Failed
			status.Detail = "it was changed outside this origin, and has " + changes +
				". Unless you did that, tell the operator that the paying key may be stolen. Saving the profile again restores it"
		}
		out.Profile = &status
	}
	return out
}

func (c *collection) supply() int { return cmp.Or(int(c.Supply), maxPasses) }

func (c *collection) left() int { return max(0, c.supply()-c.used()) }

// used returns how many passes are held, or promised to a gift, a link, a checkout or a sale.
func (c *collection) used() int {
	used := c.tally.used + c.tally.openLinks + len(c.holds)
	adopted := 0
	for _, sale := range c.sales {
		if sale.Adopted {
			adopted += sale.reserves()
		} else {
			used += sale.reserves()
		}
	}

	if c.Supply > 0 { // the numbers that gifts found taken are usually those of an adopted sale
		used += max(c.tally.strangers, adopted)
	}
	return max(0, used)
}

// room fails unless the collection can have n more passes.
func (c *collection) room(field string, n int) error {
	if n == 0 {
		return nil
	}
	if left := c.left(); n > left {
		return fault.At("origin/shop/passes", fault.Conflict, field,
			"not enough passes: %d wanted, %d left. Sales, open checkouts and open claim links count too", n, left)
	}
	return c.roomForRecords(n)
}

func (c *collection) roomForRecords(n int) error {
	if c.records()+n > maxRecords {
		return fault.New("origin/shop/passes", fault.Conflict,
			"a collection remembers up to %d passes and orders, including cancelled ones: create another", maxRecords)
	}
	return nil
}

func (c *collection) records() int { return max(len(c.passes), len(c.orders)) }

// warning says what to do about a collection that nears a limit. A small supply that sells out is what its creator wanted.
func (c *collection) warning() string {
	const another = "create another collection, add it to the videos' gates, and sell that one"
	switch {
	case c.records() >= warnFrom*maxRecords:
		return fmt.Sprintf("%d of at most %d passes and orders are on record, including cancelled ones: %s", c.records(), maxRecords, another)
	case c.used() >= warnFrom*maxPasses:
		return fmt.Sprintf("%d of at most %d passes are held or reserved, including expired ones: take expired passes back, or %s",
			c.used(), c.supply(), another)
	case c.termsUnknown:
		return "it was adopted after a restore, without a record of its duration and supply: an owner sets them with " +
			"streamgate passes adopt " + evm.Checksum(c.Contract) + " --lasts DURATION --supply NUMBER"
	}
	return ""
}

// Revision grows with each new collection and each change of a profile. A backup that lacks one should be renewed.
func (s Collections) Revision() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, c := range s.collections {
		n++
		if c.profile != nil {
			n += c.profile.Version
		}
	}
	return n
}

// Fullest returns the largest share of a limit that a collection uses.
func (s Collections) Fullest() (share float64) {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, c := range s.collections {
		share = max(share, float64(c.used())/maxPasses, float64(c.records())/maxRecords)
	}
	return share
}
