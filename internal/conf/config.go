// Package conf is a node's configuration: one typed tree with defaults, read from a YAML file
// and then from STREAMGATE_* variables. All other packages get their settings as plain fields.
//
// The types in this file list every setting; docs/configuration.md explains them.
package conf

import (
	"net"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/egress"
)

// Config is the whole configuration of a node.
type Config struct {
	Node    Node         `yaml:"node" envPrefix:"NODE_"`
	Roles   []model.Role `yaml:"roles" env:"ROLES"` // model.Roles lists them
	Cluster Cluster      `yaml:"cluster" envPrefix:"CLUSTER_"`
	Admin   Admin        `yaml:"admin" envPrefix:"ADMIN_"`
	Log     Log          `yaml:"log" envPrefix:"LOG_"`
	Trace   Trace        `yaml:"trace" envPrefix:"TRACE_"`
	Origin  Origin       `yaml:"origin" envPrefix:"ORIGIN_"`
	Edge    Edge         `yaml:"edge" envPrefix:"EDGE_"`
	Worker  Worker       `yaml:"worker" envPrefix:"WORKER_"`
	Site    Site         `yaml:"site" envPrefix:"SITE_"`
	DNS     DNS          `yaml:"dns" envPrefix:"DNS_"`
	ACME    ACME         `yaml:"acme" envPrefix:"ACME_"`
	Gateway Gateway      `yaml:"gateway" envPrefix:"GATEWAY_"`
	Backup  Backup       `yaml:"backup" envPrefix:"BACKUP_"`
	Chains  []Chain      `yaml:"chains"` // the chains that gates can use; a watcher follows them all
}

// Node is the name, place and data folder of this node.
type Node struct {
	Name    model.NodeName `yaml:"name" env:"NAME"` // must not change: it decides placement and is in certificates
	Region  string         `yaml:"region" env:"REGION"`
	DataDir string         `yaml:"data_dir" env:"DATA_DIR"`
	// Location is "latitude, longitude"; empty for that of a known region.
	Location string `yaml:"location" env:"LOCATION"`
	// PublicAddresses are the IP addresses at which viewers and creators reach this node. The
	// cluster's DNS servers answer with them.
	PublicAddresses []string `yaml:"public_addresses" env:"PUBLIC_ADDRESSES"`
	// DrainOnStop is how long the node, when it is told to stop, first moves its viewers to other
	// edges.
	DrainOnStop time.Duration `yaml:"drain_on_stop" env:"DRAIN_ON_STOP"`
	// StagedUpgrades keeps a newly installed release from running until a rollout starts it.
	StagedUpgrades bool `yaml:"staged_upgrades,omitempty" env:"STAGED_UPGRADES"`
	// MinFreeBytes of the data folder's disk are never filled, because databases need
	// space to compact. 0 for the default.
	MinFreeBytes int64 `yaml:"min_free_bytes" env:"MIN_FREE_BYTES"`
	// IndexBytes is the approximate maximum size of the holder index of each chain that this
	// node watches. 0 for the default.
	IndexBytes int64 `yaml:"index_bytes" env:"INDEX_BYTES"`
	// ChainRest is how long a chain must be unused before it rests, and how often its head is then read; 0 for never.
	ChainRest time.Duration `yaml:"chain_rest,omitempty" env:"CHAIN_REST"`
}

// Cluster says how nodes find, reach and authenticate each other.
type Cluster struct {
	GossipAddr string `yaml:"gossip_addr" env:"GOSSIP_ADDR"` // host:port, UDP and TCP
	ActorAddr  string `yaml:"actor_addr" env:"ACTOR_ADDR"`   // host:port, mTLS
	PeerAddr   string `yaml:"peer_addr" env:"PEER_ADDR"`     // host:port, mTLS over HTTP/2, for origins and edges
	// AdvertiseHost is the name or address at which other nodes reach the three ports above;
	// empty if they listen on that address.
	AdvertiseHost string   `yaml:"advertise_host" env:"ADVERTISE_HOST"`
	Seeds         []string `yaml:"seeds" env:"SEEDS"`         // gossip addresses of other nodes
	Bootstrap     bool     `yaml:"bootstrap" env:"BOOTSTRAP"` // true on the first node of a new cluster, which may start alone
	Profile       string   `yaml:"profile" env:"PROFILE"`     // failure detection: local, edge or geo
	// DetectedAddress is the machine's address when the settings were made. Load follows it if it changes.
	DetectedAddress string `yaml:"detected_address,omitempty" env:"DETECTED_ADDRESS"`
	// Zone is the DNS zone that the cluster's DNS servers answer for; empty without any.
	Zone string `yaml:"zone" env:"ZONE"`
	// Origins are host:port of the origins' PeerAddr. They renew the certificate and the secrets
	// of this node; empty if the operator replaces them.
	Origins []string `yaml:"origins" env:"ORIGINS"`
	// CAKey is the key of the cluster's CA. With it an origin admits nodes and renews their
	// certificates.
	CAKey     string `yaml:"ca_key_file" env:"CA_KEY_FILE"`
	GossipKey string `yaml:"gossip_key_file" env:"GOSSIP_KEY_FILE"`
	Secret    string `yaml:"secret_file" env:"SECRET_FILE"` // authenticates login nonces and bearer tokens
	TLS       TLS    `yaml:"tls" envPrefix:"TLS_"`
}

// Advertised returns the address at which other nodes reach a listener on addr.
func (c Cluster) Advertised(addr string) string {
	if c.AdvertiseHost == "" {
		return addr
	}
	_, port, _ := net.SplitHostPort(addr) // Validate has checked it
	return net.JoinHostPort(unbracketed(c.AdvertiseHost), port)
}

// unbracketed removes the brackets around an IPv6 address.
func unbracketed(host string) string {
	if inner, ok := strings.CutPrefix(host, "["); ok {
		return strings.TrimSuffix(inner, "]")
	}
	return host
}

// TLS names the PEM files for mutual TLS between nodes.
type TLS struct {
	Cert string `yaml:"cert" env:"CERT"`
	Key  string `yaml:"key" env:"KEY"`
	CA   string `yaml:"ca" env:"CA"`
}

// KeyPair names the PEM files of a public listener.
type KeyPair struct {
	Cert string `yaml:"cert" env:"CERT"`
	Key  string `yaml:"key" env:"KEY"`
}

// Admin is the listener for metrics, pprof and health; keep it private.
type Admin struct {
	Addr string `yaml:"addr" env:"ADDR"`
}

// Log sets the format (json or console) and level of the log on stderr.
type Log struct {
	Format string `yaml:"format" env:"FORMAT"`
	Level  string `yaml:"level" env:"LEVEL"`
}

// Trace sends spans to an OTLP/HTTP endpoint or to a file of JSON lines.
type Trace struct {
	Endpoint string  `yaml:"endpoint" env:"ENDPOINT"`
	File     string  `yaml:"file" env:"FILE"`
	Ratio    float64 `yaml:"ratio" env:"RATIO"`
}

// Origin configures the origin role.
type Origin struct {
	Addr           string  `yaml:"addr" env:"ADDR"`
	PublicURL      string  `yaml:"public_url" env:"PUBLIC_URL"`
	TLS            KeyPair `yaml:"tls" envPrefix:"TLS_"`
	AdminTokenFile string  `yaml:"admin_token_file" env:"ADMIN_TOKEN_FILE"`
	MasterKeyFile  string  `yaml:"master_key_file" env:"MASTER_KEY_FILE"` // 32 bytes in hex; encrypts the stored content keys
	// DatabaseFile has the connection string of a PostgreSQL database, which several origins can share.
	// Empty for a database in node.data_dir.
	DatabaseFile   string        `yaml:"database_file" env:"DATABASE_FILE"`
	Content        Content       `yaml:"content" envPrefix:"CONTENT_"`
	AllowedOrigins []string      `yaml:"allowed_origins" env:"ALLOWED_ORIGINS"` // CORS
	LoginDomains   []string      `yaml:"login_domains" env:"LOGIN_DOMAINS"`     // domains that logins may name, as edge.domains; empty for any
	LoginTTL       time.Duration `yaml:"login_ttl" env:"LOGIN_TTL"`             // how long a login is accepted for content keys
	MaxUploadBytes int64         `yaml:"max_upload_bytes" env:"MAX_UPLOAD_BYTES"`
	QuotaBytes     int64         `yaml:"quota_bytes" env:"QUOTA_BYTES"` // for the uploads of one creator
	UploadTTL      time.Duration `yaml:"upload_ttl" env:"UPLOAD_TTL"`   // an upload without progress for this long is deleted
	Workers        int           `yaml:"workers" env:"WORKERS"`         // ffmpeg processes at a time; 0 leaves transcoding to nodes with the role worker
	Preset         string        `yaml:"preset" env:"PRESET"`           // x264 preset
	AV1            bool          `yaml:"av1,omitempty" env:"AV1"`       // whether new files get an AV1 ladder
	MaxHeight      int           `yaml:"max_height" env:"MAX_HEIGHT"`   // of the largest rendition (its short side)
	Segment        int           `yaml:"segment_seconds" env:"SEGMENT_SECONDS"`
	// KeyRecipients are the other origins for which exports may include content keys.
	KeyRecipients []string `yaml:"key_recipients" env:"KEY_RECIPIENTS"`
	// WebhookNetworks are private networks, as 10.0.0.0/8, to which webhooks may send events.
	WebhookNetworks []string `yaml:"webhook_networks" env:"WEBHOOK_NETWORKS"`
	// FetchNetworks are private networks from which the origin may fetch the files of videos.
	FetchNetworks []string `yaml:"fetch_networks,omitempty" env:"FETCH_NETWORKS"`
	Claims        Claims   `yaml:"claims" envPrefix:"CLAIMS_"`
	Mail          Mail     `yaml:"mail,omitempty" envPrefix:"MAIL_"`
	// MailLanguage is for customers whose own language is not known; empty for English.
	MailLanguage  string        `yaml:"mail_language,omitempty" env:"MAIL_LANGUAGE"`
	Cards         Cards         `yaml:"cards,omitempty" envPrefix:"CARDS_"`
	Transcription Transcription `yaml:"transcription,omitempty" envPrefix:"TRANSCRIPTION_"`
	SSO           SSO           `yaml:"sso,omitempty" envPrefix:"SSO_"`
	// StudioSetup lets owners enter providers, a mail server and a bucket for backups (internal/conf/studio).
	StudioSetup bool `yaml:"studio_setup,omitempty" env:"STUDIO_SETUP"`
	// PasskeyDomain overrides the default of Config.PasskeyDomain.
	PasskeyDomain string `yaml:"passkey_domain,omitempty" env:"PASSKEY_DOMAIN"`
	// TrustedProxies may name a creator's address in X-Forwarded-For.
	TrustedProxies Proxies `yaml:"trusted_proxies,omitempty" env:"TRUSTED_PROXIES"`
	// AuditKeep is how long audit lines are kept.
	AuditKeep Retention `yaml:"audit_keep,omitempty" env:"AUDIT_KEEP"`
	// RTMPAddr and RTMPSAddr are where encoders connect; empty for nowhere.
	RTMPAddr  string `yaml:"rtmp_addr,omitempty" env:"RTMP_ADDR"`
	RTMPSAddr string `yaml:"rtmps_addr,omitempty" env:"RTMPS_ADDR"`
	Live      Live   `yaml:"live,omitempty" envPrefix:"LIVE_"`
}

// Content says where an origin keeps the content of videos.
type Content struct {
	// URL is a bucket, as s3://BUCKET/PREFIX?endpoint=https://HOST, or a folder that all origins
	// share. Empty for a database in node.data_dir.
	URL             string `yaml:"url" env:"URL"`
	CredentialsFile string `yaml:"credentials_file" env:"CREDENTIALS_FILE"` // in the format of ~/.aws/credentials
	CAFile          string `yaml:"ca_file" env:"CA_FILE"`                   // for a server with a private certificate
}

// Claims lets an origin pay for viewers who claim a free pass and have no coins. It is off without a key.
type Claims struct {
	KeyFile string `yaml:"key_file" env:"KEY_FILE"` // private key in hex of the account that pays
	// DailyLimits are the most to spend in a day: "CHAIN COINS", such as "8453 0.01".
	DailyLimits []string `yaml:"daily_limits" env:"DAILY_LIMITS"`
	PerWallet   int      `yaml:"per_wallet" env:"PER_WALLET"`   // claims a day
	PerAddress  int      `yaml:"per_address" env:"PER_ADDRESS"` // claims a day of one network address
	// Admin is the address of a second admin for all collections; empty for none.
	Admin string `yaml:"admin,omitempty" env:"ADMIN"`
}

// Edge configures the edge role.
type Edge struct {
	Addr           string        `yaml:"addr" env:"ADDR"` // host:port, UDP for HTTP/3 and TCP for HTTP/2 and 1.1
	PublicURL      string        `yaml:"public_url" env:"PUBLIC_URL"`
	TLS            KeyPair       `yaml:"tls" envPrefix:"TLS_"`
	Domains        []string      `yaml:"domains" env:"DOMAINS"` // domains that logins may name; the same on all edges
	AllowedOrigins []string      `yaml:"allowed_origins" env:"ALLOWED_ORIGINS"`
	SessionTTL     time.Duration `yaml:"session_ttl" env:"SESSION_TTL"`
	LoginTTL       time.Duration `yaml:"login_ttl" env:"LOGIN_TTL"`
	// LoginMaxTTL is how long after the wallet signed a login may end that is renewed while the
	// viewer watches; 0 for no renewals.
	LoginMaxTTL time.Duration `yaml:"login_max_ttl" env:"LOGIN_MAX_TTL"`
	// OriginGrace is how long leased content keys are served while no origin is alive; 0 for no leases.
	OriginGrace time.Duration `yaml:"origin_grace" env:"ORIGIN_GRACE"`
	// FallbackBytes is how much may be prefetched each hour, so that viewers can play on during the grace.
	FallbackBytes int64 `yaml:"fallback_bytes" env:"FALLBACK_BYTES"`
	// MaxPerWallet limits a wallet's sessions on this edge; one more closes the oldest.
	MaxPerWallet int `yaml:"sessions_per_wallet" env:"SESSIONS_PER_WALLET"`

	// TrustedProxies may name a viewer's address in X-Forwarded-For. With ProxyProtocol, they must
	// begin each connection with a PROXY header.
	TrustedProxies Proxies `yaml:"trusted_proxies,omitempty" env:"TRUSTED_PROXIES"`
	ProxyProtocol  bool    `yaml:"proxy_protocol,omitempty" env:"PROXY_PROTOCOL"`
	HTTP3          bool    `yaml:"http3" env:"HTTP3"` // false opens no UDP port
	// RedirectAddr is where plain HTTP is redirected to HTTPS; empty for nowhere.
	RedirectAddr string `yaml:"redirect_addr,omitempty" env:"REDIRECT_ADDR"`
	// CongestionControl of HTTP/3 is bbr or reno; empty for bbr. A build without BBR uses reno in any case.
	CongestionControl string `yaml:"congestion_control,omitempty" env:"CONGESTION_CONTROL"`

	// PerClient limits the connections of one IP address, for TCP and for QUIC; 0 for a share
	// of the free ones.
	PerClient int `yaml:"connections_per_address" env:"CONNECTIONS_PER_ADDRESS"`
	// PerSession limits a session's requests a second; 0 for the default.
	PerSession int `yaml:"requests_per_session" env:"REQUESTS_PER_SESSION"`
	// MaxEgress is the capacity of the network link in bytes a second. Close to it, new
	// viewers are sent to other edges. 0 for no limit.
	MaxEgress int64 `yaml:"max_egress_bytes" env:"MAX_EGRESS_BYTES"`

	// SegmentURL is the URL of a CDN at which playlists name the encrypted segments; empty for none.
	SegmentURL string `yaml:"segment_url,omitempty" env:"SEGMENT_URL"`

	MemoryBytes int64  `yaml:"memory_bytes" env:"MEMORY_BYTES"` // segment cache in memory
	DiskBytes   int64  `yaml:"disk_bytes" env:"DISK_BYTES"`     // segment cache on disk
	Prefetch    int    `yaml:"prefetch" env:"PREFETCH"`         // segments to fetch ahead of viewers
	Weight      int    `yaml:"weight" env:"WEIGHT"`             // share of the viewers that would get this edge, in percent
	DemoFile    string `yaml:"demo_file" env:"DEMO_FILE"`       // wallets for the watch page; only the demo sets it
}

// Site is where an edge's pages for viewers are, and how they look.
type Site struct {
	// URL is the address that all edges share, and that links have; empty for watch.ZONE.
	URL string `yaml:"url,omitempty" env:"URL"`
	// FormerDomains are the site's earlier names, newest first. They and their studios redirect to today's.
	FormerDomains []string `yaml:"former_domains,omitempty" env:"FORMER_DOMAINS"`

	// Home turns on the home page, which lists the videos that creators chose to list.
	Home bool   `yaml:"home" env:"HOME"`
	Name string `yaml:"name" env:"NAME"` // empty for StreamGate
	// LogoFile is a picture that stands before the name; empty for StreamGate's mark.
	LogoFile string `yaml:"logo_file" env:"LOGO_FILE"`
	// Colours as #rrggbb; empty for the default. BackgroundDark is for browsers in dark mode.
	Accent         string `yaml:"accent" env:"ACCENT"`
	Background     string `yaml:"background" env:"BACKGROUND"`
	BackgroundDark string `yaml:"background_dark" env:"BACKGROUND_DARK"`

	WalletConnect WalletConnect `yaml:"walletconnect" envPrefix:"WALLETCONNECT_"`
}

// Brand returns the settings that internal/conf/brand checks.
func (s Site) Brand() brand.Brand {
	return brand.Brand{Name: s.Name, Accent: s.Accent, Background: s.Background, BackgroundDark: s.BackgroundDark}
}

// DNS configures the dns role: a server that is authoritative for Cluster.Zone.
type DNS struct {
	Addr string `yaml:"addr" env:"ADDR"` // host:port, UDP and TCP
	// GeoIPFiles are databases in MaxMind's format that locate viewers by their address.
	GeoIPFiles []string `yaml:"geoip_files" env:"GEOIP_FILES"`
	// Networks locates viewers where the databases do not, or are wrong: "203.0.113.0/24 eu-west"
	// or "203.0.113.0/24 52.37,4.9".
	Networks []string      `yaml:"networks" env:"NETWORKS"`
	TTL      time.Duration `yaml:"ttl" env:"TTL"` // of answers that depend on the viewer's place
	// RateLimit is how many answers a second a network gets over UDP; 0 for no limit.
	RateLimit int `yaml:"rate_limit" env:"RATE_LIMIT"`
	// KeyFile is the private key that signs the zone (DNSSEC); empty for an unsigned zone.
	KeyFile string   `yaml:"key_file" env:"KEY_FILE"`
	CAA     []string `yaml:"caa" env:"CAA"`         // authorities that may issue certificates for the zone; empty for any
	Contact string   `yaml:"contact" env:"CONTACT"` // mail address in the SOA record
	Text    []string `yaml:"text" env:"TEXT"`       // further TXT records: "name text"
}

// ACME gets the public certificates of this node from a certificate authority. Until it has them,
// the node uses the files in Origin.TLS and Edge.TLS.
type ACME struct {
	Directory string `yaml:"directory" env:"DIRECTORY"` // URL; empty to use files alone
	Email     string `yaml:"email" env:"EMAIL"`
	CAFile    string `yaml:"ca_file" env:"CA_FILE"` // PEM, for an authority with a private certificate
	// KeyID and HMACFile are for authorities that bind an account of theirs (RFC 8555, 7.3.4).
	KeyID    string `yaml:"eab_key_id" env:"EAB_KEY_ID"`
	HMACFile string `yaml:"eab_hmac_file" env:"EAB_HMAC_FILE"`
	// Challenge is dns, tls-alpn or http; empty for dns if the cluster has a zone, else tls-alpn.
	Challenge string `yaml:"challenge" env:"CHALLENGE"`
	// HTTPAddr is where the node listens while the authority checks the http challenge. The
	// authority connects to port 80.
	HTTPAddr string `yaml:"http_addr" env:"HTTP_ADDR"`
	Profile  string `yaml:"profile" env:"PROFILE"` // kind of certificate that the authority offers; empty for its default
}

// Gateway lets anybody fetch encrypted content by its CID: from an origin everything that is
// published, from an edge what it has cached.
type Gateway struct {
	Enabled          bool          `yaml:"enabled" env:"ENABLED"`
	MaxRequests      int           `yaml:"max_requests" env:"MAX_REQUESTS"` // at a time
	MaxResponseBytes int64         `yaml:"max_response_bytes" env:"MAX_RESPONSE_BYTES"`
	BytesPerSecond   int64         `yaml:"bytes_per_second" env:"BYTES_PER_SECOND"` // for all responses together
	Timeout          time.Duration `yaml:"timeout" env:"TIMEOUT"`
}

// Chain is a chain that gates can use. Only watchers need RPC.
type Chain struct {
	ID            model.ChainID `yaml:"id"`
	Name          string        `yaml:"name"`
	RPC           []string      `yaml:"rpc"` // http(s) or ws(s) URLs of providers; the first that answers is used
	BlockTime     time.Duration `yaml:"block_time"`
	Confirmations *uint64       `yaml:"confirmations,omitempty"` // for gates that do not set them; nil for the chain's default
	Window        int           `yaml:"window"`                  // blocks kept to undo reorgs
	Finality      string        `yaml:"finality"`                // finalized, safe, or a number of blocks
	// Quorum is how many providers must agree: 1 or 2.
	Quorum       int                `yaml:"quorum"`
	CallTimeout  time.Duration      `yaml:"call_timeout"`   // deadline of a call to a provider
	Budgets      []model.CallBudget `yaml:"budgets"`        // call limits of providers
	GasAlertGwei float64            `yaml:"gas_alert_gwei"` // warn the operator above this price
	// DelegateRegistry is the address of the delegate.xyz v2 registry, empty for the usual
	// address.
	DelegateRegistry string `yaml:"delegate_registry"`
	// IndexFrom is the block at which the index starts to read a contract if no provider can
	// tell in which block it was deployed.
	IndexFrom uint64 `yaml:"index_from"`
	// MaxLogsPerSecond limits the subscribed logs of a contract; 0 for no subscription, nil for the default.
	MaxLogsPerSecond *float64 `yaml:"max_logs_per_second,omitempty"`
	// Currencies are the tokens in which passes can be priced; empty for the chain's USDC.
	Currencies []model.ListedCurrency `yaml:"currencies,omitempty"`

	Guard *egress.Guard `yaml:"-"` // set if the providers come from the studio
}

// Has reports whether the node has a role.
func (c *Config) Has(r model.Role) bool { return model.Node{Roles: c.Roles}.Has(r) }

// HasStudioSetup reports whether the node is an origin that applies what owners enter in the studio.
func (c *Config) HasStudioSetup() bool { return c.Has(model.OriginRole) && c.Origin.StudioSetup }
