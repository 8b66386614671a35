package admission

import (
	"encoding/json"
	"slices"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// The rows with the chains. The URLs of providers often contain keys, so chainsKey is sealed.
const (
	chainsKey      = "sealed_chains"
	plainChainsKey = "chains" // as release 0.6 writes it
)

// Sealer encrypts rows with the origin's master key. about names the row.
type Sealer interface {
	Seal(secret []byte, about string) []byte
	Open(sealed []byte, about string) ([]byte, error)
}

type chainsRow struct {
	YAML  string `json:"yaml"`
	SetAt int64  `json:"set_at_unix_millis"`
}

func (r *Registry) readChains(sealed []byte) error {
	raw, err := r.secrets.Open(sealed, chainsKey)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, &r.chains)
}

// mergeChains stores chains that are newer than the known ones. It needs r.mu.
func (r *Registry) mergeChains(next chainsRow) error {
	if next.SetAt <= r.chains.SetAt {
		return nil
	}

	raw, _ := json.Marshal(next) // has only text and a number
	if err := r.store.Put([]byte(chainsKey), r.secrets.Seal(raw, chainsKey)); err != nil {
		return err
	}
	r.chains = next
	return nil
}

// sealPlainChains replaces the row in plain text. After a rollback, either row may be the newer one.
func (r *Registry) sealPlainChains(plain chainsRow) error {
	if err := r.mergeChains(plain); err != nil {
		return err
	}
	return r.store.Purge([]byte(plainChainsKey))
}

// chainsFile is the setting "chains" in a file of its own.
type chainsFile struct {
	Chains []conf.Chain `yaml:"chains"`
}

// FormatChains writes chains as YAML, empty if there are none.
func FormatChains(chains []conf.Chain) (string, error) {
	if len(chains) == 0 {
		return "", nil
	}
	b, err := yaml.Marshal(chainsFile{chains})
	return string(b), fault.As("cluster/admission.FormatChains", fault.Invalid, err)
}

// ParseChains reads what FormatChains wrote.
func ParseChains(text string) ([]conf.Chain, error) {
	var f chainsFile
	err := yaml.Unmarshal([]byte(text), &f)
	return f.Chains, fault.As("cluster/admission.ParseChains", fault.Invalid, err)
}

// chainsFor returns the chains for a node. Addresses of providers often contain a key that costs
// money, so only watchers get them.
func chainsFor(text string, roles []model.Role, sealed func(model.ChainID) []string) (string, error) {
	chains, err := ParseChains(text)
	if err != nil {
		return "", err
	}

	lacksProviders := func(c conf.Chain) bool { return len(c.RPC) == 0 }
	watches := slices.Contains(roles, model.WatcherRole)
	if watches && !slices.ContainsFunc(chains, lacksProviders) {
		return text, nil // with the settings of later releases
	}

	for i, c := range chains {
		if lacksProviders(c) && sealed != nil {
			chains[i].RPC = sealed(c.ID)
		}
	}
	chains = slices.DeleteFunc(chains, lacksProviders) // an owner has removed them

	for i := range chains {
		if !watches {
			chains[i].RPC, chains[i].Budgets, chains[i].Quorum = nil, nil, 0
		}
	}
	return FormatChains(chains)
}

// chainsDate returns the date of an origin's chains, given that of the known ones; the latest win. An origin that is no
// watcher may list only the chains on which it pays for claims, so its dates count up from 1970 and never beat a watcher's.
func chainsDate(known int64, watches bool) int64 {
	const counted = 1 << 32 // 50 days
	switch {
	case watches:
		return time.Now().UnixMilli()
	case known < counted:
		return known + 1
	}
	return 0
}
