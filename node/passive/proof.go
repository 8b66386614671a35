package passive

import (
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"strings"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
)

// header carries a probe in a request for /healthz, and the reply in its response.
const header = "StreamGate-Copy"

// message is a probe or its reply. It has no secret, because the old address may be a stranger's by now.
type message struct {
	Copy    string `json:"copy"` // the sender's State.ID
	Nonce   string `json:"nonce"`
	IsReply bool   `json:"reply,omitempty"`
	// IsPassive is in a reply.
	IsPassive bool `json:"passive,omitempty"`
	// A probe also has the sender's address, its time, and State.WasActive.
	From      string `json:"from,omitempty"`
	SentAt    int64  `json:"sent_at,omitempty"`
	WasActive bool   `json:"was_active,omitempty"`
}

// prover signs messages with a key that only copies of one origin have. Shared origins have the same master key, and
// are told apart by their names.
type prover []byte

func newProver(c conf.Config) (prover, error) {
	master, err := conf.ReadSecret(c.Origin.MasterKeyFile, 32)
	if err != nil {
		return nil, err
	}
	key, err := hkdf.Key(sha256.New, master, nil, "streamgate copies of "+string(c.Node.Name), sha256.Size)
	return key, fault.Wrap("node/passive.newProver", err)
}

func (p prover) sign(m message) string {
	raw, _ := json.Marshal(m) // has only text and numbers
	body := base64.RawURLEncoding.EncodeToString(raw)
	return body + "." + p.mac(body)
}

// open returns a message, if a copy of this origin has signed it.
func (p prover) open(signed string) (m message, ok bool) {
	body, mac, _ := strings.Cut(signed, ".")
	if !hmac.Equal([]byte(mac), []byte(p.mac(body))) {
		return m, false
	}

	raw, err := base64.RawURLEncoding.DecodeString(body)
	if err == nil {
		err = json.Unmarshal(raw, &m)
	}
	return m, err == nil
}

func (p prover) mac(text string) string {
	h := hmac.New(sha256.New, p)
	h.Write([]byte(text))
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil))
}
