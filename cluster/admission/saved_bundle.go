package admission

import (
	"encoding/json"
	"os"
	"path/filepath"
)

// savedBundle is what a node remembers of the last bundle.
type savedBundle struct {
	Origins  []string `json:"origins"`
	Standbys []string `json:"standbys,omitempty"`
	Seeds    []string `json:"seeds,omitempty"`
	Domains  []string `json:"domains,omitempty"`
	Studio   Studio   `json:"studio,omitzero"`

	Seen seenAddress `json:"seen,omitzero"`
}

// MemoryIn returns RenewerConfig.Memory for a node's data folder.
func MemoryIn(dataDir string) string { return filepath.Join(dataDir, "admission.json") }

func readMemory(path string) *savedBundle {
	var m savedBundle
	if raw, err := os.ReadFile(path); err == nil {
		_ = json.Unmarshal(raw, &m) // without it, the configuration has to do
	}
	return &m
}

// Domains returns the public hosts of all admitted nodes, as far as this node knows.
func (k *Renewer) Domains() []string { return k.last.Load().Domains }

// OriginAddresses returns host:port of each origin's server for nodes, as far as this node knows.
// Offline ones are included.
func (k *Renewer) OriginAddresses() []string { return k.last.Load().Origins }

// Seeds returns the gossip addresses of the origins, as far as this node knows.
func (k *Renewer) Seeds() []string { return k.last.Load().Seeds }

// Studio returns where the site's studio is, as far as this node knows.
func (k *Renewer) Studio() Studio { return k.last.Load().Studio }
