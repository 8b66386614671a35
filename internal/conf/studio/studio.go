// Package studio holds the settings that owners enter in the studio, and lays them under a node's configuration.
//
// They are in a sealed file and not in a database, because a node needs its chains before it opens one, and because
// commands such as doctor read them while the node runs. node/settings tests and changes them.
package studio

import (
	"net"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Settings contain secrets: never log them, or put them into an answer.
type Settings struct {
	ChangedAt time.Time `json:"changed_at"`
	Chains    []Chain   `json:"chains"`
	Mail      *Mail     `json:"mail"`
	Backups   *Bucket   `json:"backups"`

	stored []byte // as read, with the fields of later releases
}

// Chain is a chain with its providers.
type Chain struct {
	ID         model.ChainID `json:"id"`
	RPC        []string      `json:"rpc"`
	DailyLimit string        `json:"daily_limit"` // for fees, in coins
}

// Chain returns a chain's entry; zero if there is none.
func (s Settings) Chain(id model.ChainID) Chain {
	if i := slices.IndexFunc(s.Chains, func(c Chain) bool { return c.ID == id }); i >= 0 {
		return s.Chains[i]
	}
	return Chain{}
}

// DefaultDailyLimit returns how many coins a new site may spend on fees. Where the coin is worth much less than ETH, the
// usual number would not pay for a day's sales.
func DefaultDailyLimit(chain model.ChainID) string {
	switch chain {
	case 137, 80002: // POL
		return "50"
	case 100, 10200: // xDAI
		return "10"
	case 43114, 43113, 31337: // AVAX, and the dev chain
		return "1"
	}
	return "0.01"
}

// Mail is an SMTP server.
type Mail struct {
	Host        string `json:"host"`
	Port        int    `json:"port"`
	ImplicitTLS bool   `json:"implicit_tls"`
	User        string `json:"user"`
	Password    string `json:"password"`
	From        string `json:"from"`
	DailyLimit  int    `json:"daily_limit"` // 0 for the default
}

// URL returns the server as in origin.mail.server.
func (m Mail) URL() string {
	u := url.URL{Scheme: "smtp", Host: net.JoinHostPort(m.Host, strconv.Itoa(m.Port))}
	if m.ImplicitTLS {
		u.Scheme = "smtps"
	}
	if m.User != "" {
		u.User = url.User(m.User)
	}
	return u.String()
}

// Bucket is a place on a server that speaks S3.
type Bucket struct {
	Endpoint  string `json:"endpoint"` // empty for Amazon S3
	Region    string `json:"region"`
	Name      string `json:"name"`
	Prefix    string `json:"prefix"`
	AccessKey string `json:"access_key"`
	SecretKey string `json:"secret_key"`
}

// URL returns the place as in backup.url.
func (b Bucket) URL() string {
	query := url.Values{}
	if b.Endpoint != "" {
		query.Set("endpoint", b.Endpoint)
	}
	if b.Region != "" {
		query.Set("region", b.Region)
	}

	u := url.URL{Scheme: "s3", Host: b.Name, Path: "/" + b.Prefix, RawQuery: query.Encode()}
	return u.String()
}
