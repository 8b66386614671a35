package passes

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

const (
	// PagePath is the origin's public address of a collection, before its page id.
	PagePath = "/pass/"
	// profileJob begins the Ledger's keys of the transactions that write a profile.
	profileJob = "profile"
	// profileTask is the number in the id of the task that sends them. No pass has it.
	profileTask = -2
	// terms ends a creator's description on the chain. The contract has its own sentence for an empty one.
	terms = "\n\nIts creator can take this pass back from any holder, such as when its payment is refunded or disputed."
)

// Profile is what a creator tells wallets and marketplaces about a collection.
type Profile struct {
	Description string        `json:"description,omitempty"`
	Owner       model.Address `json:"owner,omitzero"` // gets the royalty; zero for the operator's key
	RoyaltyBps  int           `json:"royalty_bps,omitempty"`
}

// ProfileStatus is a profile, and how far it is on its way to the chain.
type ProfileStatus struct {
	Profile
	State  State  `json:"state"`
	Detail string `json:"detail,omitempty"` // why it waits or failed
}

// profile is the record of a collection that is a clone. Those of releases up to 0.4 have none.
type profile struct {
	ProfileStatus
	Version   int    `json:"version,omitempty"`    // counts the changes, also those of the picture
	FirstPage string `json:"first_page,omitempty"` // the URL in the creation code
	LastPage  string `json:"last_page,omitempty"`  // and in the last change; release 0.5 does not store it
}

func (profile) key() []byte { return []byte{profileRow} }

// tidy returns a profile as it is stored, or an error that names the member at fault.
func (p Profile) tidy() (Profile, error) {
	const op = "origin/shop/passes.Profile"
	p.Description = strings.TrimSpace(strings.ReplaceAll(p.Description, "\r\n", "\n"))
	isControl := func(r rune) bool { return r != '\n' && r != '\t' && unicode.IsControl(r) }
	switch n := utf8.RuneCountInString(p.Description); {
	case n > model.MaxPassDescription:
		return p, fault.At(op, fault.Invalid, "/description", "%d characters, limit %d", n, model.MaxPassDescription)
	case strings.ContainsFunc(p.Description, isControl):
		return p, fault.At(op, fault.Invalid, "/description", "want text without control characters")
	case p.RoyaltyBps < 0 || p.RoyaltyBps > model.MaxRoyaltyBps:
		return p, fault.At(op, fault.Invalid, "/royalty_bps", "want a royalty of 0 to %d %%", model.MaxRoyaltyBps/100)
	case p.RoyaltyBps > 0 && p.Owner.IsZero():
		return p, fault.At(op, fault.Invalid, "/owner", "name your own wallet, which gets the royalty")
	}
	return p, nil
}

// checkProfile tidies a profile, and refuses an owner that could never spend a royalty.
func (s Collections) checkProfile(p Profile) (Profile, error) {
	p, err := p.tidy()
	if err != nil || p.Owner.IsZero() {
		return p, err
	}
	if err := Sales(s).CheckPayee(p.Owner); err != nil {
		return p, fault.At("origin/shop/passes.Profile", fault.Invalid, "/owner", "%s", fault.Detail(err))
	}
	return p, nil
}

// wantedProfile is zero for a collection that can have none. Needs s.mu.
func (c *collection) wantedProfile() Profile {
	if c.profile == nil {
		return Profile{}
	}
	return c.profile.Profile
}

// pageID names a collection in the URLs of its creation code. Its address cannot, because that follows from the code.
func (c *Collection) pageID() string { return hex.EncodeToString(c.Salt[:8]) }

// pageOf returns the URL of a collection's videos; empty if the origin has no public address.
func (s *registry) pageOf(c *collection) string {
	if s.cfg.PublicURL == "" {
		return ""
	}
	return s.cfg.PublicURL + PagePath + c.pageID()
}

// onChain returns a profile as the contract has it. Wallets keep a picture for as long as its URL is the same.
func (p Profile) onChain(page string, version int) model.PassProfile {
	out := model.PassProfile{Description: p.Description, Link: page, Owner: p.Owner, RoyaltyBps: uint16(p.RoyaltyBps)}
	if p.Description != "" {
		out.Description += terms
	}
	if page != "" {
		out.Image = page + "/picture"
	}
	if page != "" && version > 0 {
		out.Image += "?v=" + strconv.Itoa(version)
	}
	return out
}

// changesIn names what somebody else has changed on the chain; empty for nothing. It repeats none of their text. page
// is today's, and the origin may have had another address when it wrote the profile.
func (p profile) changesIn(found model.PassProfile, page string) string {
	var changes []string
	if found.Owner != p.Owner || int(found.RoyaltyBps) != p.RoyaltyBps {
		owner := "no owner"
		if !found.Owner.IsZero() {
			owner = "the owner " + evm.Checksum(found.Owner)
		}
		changes = append(changes, fmt.Sprintf("%s, a royalty of %g %%", owner, float64(found.RoyaltyBps)/100))
	}
	if strings.TrimSuffix(found.Description, terms) != p.Description {
		changes = append(changes, "another description")
	}

	isOurPage := slices.Contains([]string{page, p.FirstPage, cmp.Or(p.LastPage, page)}, found.Link)
	picture, _, _ := strings.Cut(found.Image, "?v=")
	if !isOurPage || picture != p.onChain(found.Link, 0).Image {
		changes = append(changes, "another link or picture")
	}
	return strings.Join(changes, ", ")
}

// profileChanges is what the last check has found, unless the profile was set again since. Needs s.mu.
func (c *collection) profileChanges() string {
	if c.profile == nil || *c.profile != c.roles.comparedWith {
		return ""
	}
	return c.roles.profileChanges
}

// ByPage returns the collection whose metadata has a page id; NotFound if there is none.
func (s Collections) ByPage(id string) (model.TokenRef, error) {
	if ref, ok := s.pages.Load(id); ok {
		return ref.(model.TokenRef), nil
	}
	return model.TokenRef{}, fault.New("origin/shop/passes.ByPage", fault.NotFound, "this origin has no such pass")
}

// ProfileApproval can refuse a profile just before it is stored. It must not call the Service. nil approves all.
type ProfileApproval func(pass model.Address, was, next Profile) error

func (a ProfileApproval) ask(pass model.Address, was, next Profile) error {
	if a == nil {
		return nil
	}
	return a(pass, was, next)
}

// SetProfile changes the profile of a collection, and begins to write it to the chain. That is also done for an
// unchanged profile, which retries a failure, undoes a change on the chain, and has wallets read a new picture.
func (s Collections) SetProfile(contract model.Address, p Profile, approve ProfileApproval) (Collection, error) {
	const op = "origin/shop/passes.SetProfile"
	p, err := s.checkProfile(p)
	if err != nil {
		return Collection{}, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err != nil {
		return Collection{}, err
	}
	if c.profile == nil {
		return Collection{}, fault.New(op, fault.Conflict, "this pass was made before release 0.5, and has only a name on the chain")
	}
	if err := approve.ask(contract, c.profile.Profile, p); err != nil {
		return Collection{}, err
	}

	err = s.rewriteProfile(c, p)
	return c.summary(), fault.Wrap(op, err)
}

// RemoveOwner begins to remove the owner of a collection and its royalty, unless it has another by now.
func (s Collections) RemoveOwner(contract, owner model.Address) error {
	_, err := s.summaryAfter(contract, func(c *collection) error {
		if c.profile == nil || c.profile.Owner != owner {
			return nil
		}
		return s.rewriteProfile(c, Profile{Description: c.profile.Description})
	})
	return err
}

// PictureChanged has wallets read the picture of a collection again. It ignores contracts without a profile.
func (s Collections) PictureChanged(contract model.Address) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c := s.collections[contract]; c != nil && c.profile != nil {
		return fault.Wrap("origin/shop/passes.PictureChanged", s.rewriteProfile(c, c.profile.Profile))
	}
	return nil
}

// rewriteProfile needs s.mu.
func (s *registry) rewriteProfile(c *collection, p Profile) error {
	next := *c.profile
	next.ProfileStatus = ProfileStatus{Profile: p, State: Waiting}
	next.Version++
	return s.commit(c, &next)
}

// firstProfile returns the profile of a new collection.
func (s Collections) firstProfile(c *collection, p Profile) *profile {
	first := &profile{ProfileStatus: ProfileStatus{Profile: p, State: Done}, FirstPage: s.pageOf(c)}
	if p != (Profile{}) {
		first.State = Waiting // the creation code has only the page
	}
	return first
}
