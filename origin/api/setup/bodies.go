package setup

import (
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
)

// These are the messages of setup.proto, which explains their fields.

// Source says where something is set.
type Source string

// The sources.
const (
	Nowhere  Source = "none"
	InStudio Source = "studio"
	InFile   Source = "file"
)

// Site is the setup without its secrets.
type Site struct {
	Enabled      bool                 `json:"enabled"`
	Node         model.NodeName       `json:"node"`
	Confirmation account.Confirmation `json:"confirmation"`
	Restarting   bool                 `json:"restarting"`
	HasPayingKey bool                 `json:"has_paying_key"`
	Chains       []Chain              `json:"chains"`
	KnownChains  []KnownChain         `json:"known_chains"`
	Mail         Mail                 `json:"mail"`
	Backups      Backups              `json:"backups"`
}

// KnownChain is a chain with a built-in profile.
type KnownChain struct {
	ID   model.ChainID `json:"id"`
	Name string        `json:"name"`
	Test bool          `json:"test"`
}

// Chain is a chain that the origin uses.
type Chain struct {
	KnownChain
	Source           Source           `json:"source"`
	Overridden       bool             `json:"overridden"`
	Hosts            []string         `json:"hosts"`
	DailyLimit       string           `json:"daily_limit"`
	DailyLimitInFile bool             `json:"daily_limit_in_file"`
	WatchedHere      bool             `json:"watched_here"`
	OtherWatchers    []model.NodeName `json:"other_watchers"`
	UnknownTo        []model.NodeName `json:"unknown_to"`
}

// Mail is the mail server.
type Mail struct {
	Source      Source `json:"source"`
	Overridden  bool   `json:"overridden"`
	Host        string `json:"host"`
	Port        int    `json:"port"`
	ImplicitTLS bool   `json:"implicit_tls"`
	User        string `json:"user"`
	From        string `json:"from"`
	DailyLimit  int    `json:"daily_limit"`
}

// Backups is their destination.
type Backups struct {
	Source     Source `json:"source"`
	Overridden bool   `json:"overridden"`
	HasKey     bool   `json:"has_key"`
	Declined   bool   `json:"declined"`
	Endpoint   string `json:"endpoint"`
	Region     string `json:"region"`
	Bucket     string `json:"bucket"`
	Prefix     string `json:"prefix"`
}

// ChainEntry is what an owner enters for a chain.
type ChainEntry struct {
	Providers  []ProviderEntry `json:"providers"`
	DailyLimit string          `json:"daily_limit"`
	Force      bool            `json:"force"`
}

// ProviderEntry has the URL of a new provider, or the host of a saved one.
type ProviderEntry struct {
	URL  string `json:"url"`
	Host string `json:"host"`
}

// MailEntry is what an owner enters for email.
type MailEntry struct {
	Host        string `json:"host"`
	Port        int    `json:"port"`
	ImplicitTLS *bool  `json:"implicit_tls"`
	User        string `json:"user"`
	Password    string `json:"password"`
	From        string `json:"from"`
	DailyLimit  int    `json:"daily_limit"`
	TestTo      string `json:"test_to"`
	Force       bool   `json:"force"`
}

// BucketEntry is what an owner enters for backups.
type BucketEntry struct {
	Endpoint  string `json:"endpoint"`
	Region    string `json:"region"`
	Bucket    string `json:"bucket"`
	Prefix    string `json:"prefix"`
	AccessKey string `json:"access_key"`
	SecretKey string `json:"secret_key"`
	Force     bool   `json:"force"`
}
