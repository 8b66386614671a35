package replica

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/textfile"
)

// Origin is what a takeover needs to know about this node.
type Origin struct {
	Region string
	// Settings has a digest of each setting without which something would stop working after a takeover.
	Settings map[string]string
}

// Describe reads an origin's settings, and the keys that they name.
func Describe(c conf.Config) (Origin, error) {
	o := c.Origin
	master, err := conf.ReadSecret(o.MasterKeyFile, 32)
	if err != nil {
		return Origin{}, err
	}

	// A key that cannot be read counts as missing. The leader reports the cause when it builds its payers.
	payingKey, _ := textfile.ReadFile(studio.PayingKeyFile(c))
	limits, _ := o.Claims.Limits() // validated

	// What comes from the studio has a guard. It is left out, because the next leader finds it in the database.
	var chains []uint64
	for _, chain := range c.Chains {
		if chain.Guard == nil {
			chains = append(chains, uint64(chain.ID))
		} else {
			delete(limits, chain.ID)
		}
	}
	slices.Sort(chains)

	passkeyDomain, _ := c.PasskeyDomain()
	values := map[string]any{
		masterKeySetting:             true, // each digest depends on it
		"origin.public_url":          strings.TrimSuffix(o.PublicURL, "/"),
		"origin.passkey_domain":      passkeyDomain,
		"origin.claims.key_file":     strings.TrimPrefix(strings.ToLower(strings.TrimSpace(string(payingKey))), "0x"),
		"origin.claims.daily_limits": slices.Sorted(maps.Keys(limits)),
		"origin.mail.server":         o.Mail.Server != "" && o.Mail.Guard == nil,
		"origin.studio_setup":        o.StudioSetup,
		"origin.rtmp_addr":           o.RTMPAddr != "",
		"origin.rtmps_addr":          o.RTMPSAddr != "",
		"backup.url":                 c.Backup.URL != "" && c.Backup.Guard == nil,
		"chains":                     chains,
	}

	self := Origin{Region: c.Node.Region, Settings: map[string]string{}}
	for name, value := range values {
		self.Settings[name] = mac(master, fmt.Sprintf("streamgate setting %s %v", name, value))
	}
	return self, nil
}

const masterKeySetting = "origin.master_key_file"

// differsFrom names the settings in which this origin differs from the leader. It skips those that only one release knows.
func (o Origin) differsFrom(leader Record) (names []string) {
	for _, name := range slices.Sorted(maps.Keys(o.Settings)) {
		if digest, known := leader.Settings[name]; known && digest != o.Settings[name] {
			names = append(names, name)
		}
	}

	if slices.Contains(names, masterKeySetting) {
		return []string{masterKeySetting} // the others cannot be compared
	}
	return names
}
