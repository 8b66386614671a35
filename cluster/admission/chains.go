package admission

import (
	"slices"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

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
