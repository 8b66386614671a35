package watchpage

import (
	"fmt"
	"html"
	"net/url"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/model"
)

// WalletConnect lets viewers sign in with a wallet app on another device. The zero value turns it off: the
// pages then load nothing for it and may not connect to a relay.
type WalletConnect struct {
	Project string          // id of the operator's project at the relay, which is public
	Relay   string          // wss:// URL
	Chains  []model.ChainID // on which viewers may need their wallet
}

// script returns the element that adds WalletConnect to a page, empty if it is off or was not built.
func (c WalletConnect) script(assets map[string]*reply.File) string {
	if c.Project == "" {
		return ""
	}
	for path := range assets {
		if strings.HasPrefix(path, "/assets/walletconnect-") {
			chains := make([]string, len(c.Chains))
			for i, id := range c.Chains {
				chains[i] = strconv.FormatUint(uint64(id), 10)
			}
			// Without async, it would delay the player.
			return fmt.Sprintf(`<script type="module" async fetchpriority="low" src="%s" data-project="%s" data-relay="%s" data-chains="%s"></script>`,
				path, html.EscapeString(c.Project), html.EscapeString(c.Relay), strings.Join(chains, ","))
		}
	}
	return ""
}

// source returns the relay as a source in the Content-Security-Policy.
func (c WalletConnect) source() string {
	u, err := url.Parse(c.Relay)
	if c.Project == "" || err != nil {
		return ""
	}
	return " " + u.Scheme + "://" + u.Host
}
