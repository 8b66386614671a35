package gate

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// Known is what a gate may refer to.
type Known struct {
	// Chains are the configured chains with their default confirmations, and Registries
	// their delegate.xyz registries.
	Chains     map[model.ChainID]uint64
	Registries map[model.ChainID]model.Address
	// Names of chains are accepted by Read and shown in messages.
	Names map[model.ChainID]string
}

// chain finds a chain by id or name.
func (k Known) chain(text string) (model.ChainID, bool) {
	text = strings.ToLower(text)
	if id, err := strconv.ParseUint(strings.TrimPrefix(text, "eip155:"), 0, 64); err == nil && (text == "0" || !strings.HasPrefix(text, "0") || strings.HasPrefix(text, "0x")) {
		return model.ChainID(id), true
	}
	for id, name := range k.Names {
		if strings.EqualFold(name, text) {
			return id, true
		}
	}
	return 0, false
}

// list names the configured chains.
func (k Known) list() string {
	var out []string
	for _, id := range slices.Sorted(maps.Keys(k.Chains)) {
		text := strconv.FormatUint(uint64(id), 10)
		if name := k.Names[id]; name != "" {
			text += " (" + name + ")"
		}
		out = append(out, text)
	}
	return strings.Join(out, ", ")
}
