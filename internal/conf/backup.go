package conf

import (
	"net"
	"time"

	"github.com/streamgate/streamgate/internal/net/egress"
)

// Backup says where an origin's backups go. There are none without a URL.
type Backup struct {
	// URL is a folder on another disk, or s3://BUCKET/PREFIX?endpoint=https://HOST&region=REGION.
	URL             string `yaml:"url" env:"URL"`
	CredentialsFile string `yaml:"credentials_file" env:"CREDENTIALS_FILE"` // access key, in the format of ~/.aws/credentials
	CAFile          string `yaml:"ca_file" env:"CA_FILE"`                   // PEM, for a server with a private certificate
	// KeyFile encrypts the backups. Nothing can be restored without it.
	KeyFile string        `yaml:"key_file" env:"KEY_FILE"`
	Every   time.Duration `yaml:"every" env:"EVERY"` // 0 for backups on request alone
	Keep    time.Duration `yaml:"keep" env:"KEEP"`   // 0 for ever

	// A bucket from the studio has these instead of files.
	AccessKey string        `yaml:"-"`
	SecretKey string        `yaml:"-"`
	Guard     *egress.Guard `yaml:"-"`
}

// Dialer returns that of the Guard; nil without one.
func (b Backup) Dialer() func(timeout time.Duration, encrypted bool) *net.Dialer {
	if b.Guard == nil {
		return nil
	}
	return b.Guard.Dialer
}

const minBackupEvery = time.Minute

func (v *validator) backup(b Backup) {
	if b.URL == "" {
		return
	}
	v.place(b.URL, "backup.url")
	v.file(b.KeyFile, "backup.key_file")
	v.require(b.Every == 0 || b.Every >= minBackupEvery, "backup.every", "%v: want at least %v, or 0 for manual backups only", b.Every, minBackupEvery)
	v.require(b.Keep >= 0, "backup.keep", "%v: want 0 or more", b.Keep)
}
