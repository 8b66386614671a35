package shop

import (
	"encoding/json"
	"net/http"
	"slices"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// handler is a rest.Handler that is given what its request names, or its body.
type handler[T any] func(http.ResponseWriter, *http.Request, T) error

// with calls h with what find takes from the request.
func with[T any](find func(*http.Request) (T, error), h handler[T]) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		found, err := find(r)
		if err != nil {
			return err
		}
		return h(w, r, found)
	}
}

// withBody also gives h the request's JSON.
func withBody[T, Body any](h func(http.ResponseWriter, *http.Request, T, Body) error) handler[T] {
	return func(w http.ResponseWriter, r *http.Request, found T) error {
		var in Body
		if err := rest.ReadJSON(w, r, &in); err != nil {
			return err
		}
		return h(w, r, found, in)
	}
}

// fromViewer gives h the JSON from one of the origin's own pages, unless isOffered fails.
func fromViewer[Body any](isOffered func() error, h handler[Body]) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := rest.RefuseForeignPage(r); err != nil {
			return err
		}
		if err := isOffered(); err != nil {
			return err
		}

		var in Body
		if err := rest.ReadJSON(w, r, &in); err != nil {
			return err
		}
		return h(w, r, in)
	}
}

func contractOf(r *http.Request) (model.Address, error) {
	return rest.WalletOf("contract", r.PathValue("contract"))
}

// ownPass gives h the {contract} of a request that needs the operator's key.
func (s *Handlers) ownPass(h handler[model.Address]) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := s.whoPays(); err != nil {
			return err
		}
		return with(contractOf, h)(w, r)
	}
}

// ownCollection is ownPass for a handler that needs the collection's details.
func (s *Handlers) ownCollection(h handler[passes.Collection]) rest.Handler {
	return s.ownPass(func(w http.ResponseWriter, r *http.Request, contract model.Address) error {
		c, err := s.Passes.Collections.Get(contract)
		if err != nil {
			return err
		}
		return h(w, r, c)
	})
}

// passOf finds {contract}: a collection that was made here, or else a contract on ?chain= that a gate names.
func (s *Handlers) passOf(r *http.Request) (model.TokenRef, error) {
	contract, err := contractOf(r)
	if err != nil {
		return model.TokenRef{}, err
	}
	if s.Passes != nil {
		if c, err := s.Passes.Collections.Get(contract); err == nil {
			return refOf(c), nil
		}
	}

	chain, _ := strconv.ParseUint(r.URL.Query().Get("chain"), 10, 64) // no gate names chain 0
	ref := model.TokenRef{Chain: model.ChainID(chain), Contract: contract}
	if len(s.Cluster.PassVideos(ref)) == 0 {
		return ref, fault.New("origin/api/shop.passOf", fault.NotFound,
			"this origin did not deploy %s: for another contract that a gate names, give its chain", evm.Checksum(contract))
	}
	return ref, nil
}

// isOwn reports whether a pass was made here.
func (s *Handlers) isOwn(pass model.TokenRef) bool {
	return s.Passes != nil && s.Passes.Collections.Made(pass)
}

// WithSeats returns a gate as it is stored in the place of another, which may be nil. A managed pass gets seats by
// default, unless the earlier gate has admitted one without a limit.
func (s *Handlers) WithSeats(raw, earlier json.RawMessage) json.RawMessage {
	namesOwn := func(g json.RawMessage) bool {
		return len(g) > 0 && slices.ContainsFunc(s.Offers.Parsed(g).Rule.Contracts(), s.isOwn)
	}
	if s.Passes == nil || !namesOwn(raw) || (namesOwn(earlier) && s.Offers.Parsed(earlier).SeatsPerToken == 0) {
		return raw
	}
	return gate.WithDefaultSeats(raw)
}

func refOf(c passes.Collection) model.TokenRef {
	return model.TokenRef{Chain: c.Chain, Contract: c.Contract}
}

// whoPays returns an error that says what the operator must set up, unless somebody pays for passes.
func (s *Handlers) whoPays() error {
	if s.Passes == nil {
		return fault.New("origin/api/shop.whoPays", fault.Conflict,
			"passes are not sponsored here: an owner must choose a chain under Setup in the studio, or "+
				"the operator must set origin.claims.key_file and origin.claims.daily_limits. "+
				"You can also make passes with a key of your own: streamgate contract deploy access-pass")
	}
	return nil
}

// notePass sets the detail of the audit line. It must name no person, wallet or order.
func notePass(r *http.Request, contract model.Address, name, value string) {
	rest.NoteDetail(r, map[string]string{"contract": contract.String(), name: value})
}
