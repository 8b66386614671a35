package receipt

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// clockSkew allows for different clocks of nodes and for the delay of an answer.
	clockSkew = 30 * time.Second
	// maxSession is the longest session that can be configured.
	maxSession = 24 * time.Hour
	// maxDigestedBytes limits the gates whose digests a Signer keeps: 64 of the longest.
	maxDigestedBytes = 4 << 20
)

// Prove signs, as a watcher, that a wallet passes a gate. Origins require this proof before they
// send a content key.
//
// The proof is valid for little longer than recheck, the time within which the right is read
// again, and not beyond the expiry of the right. If no chain was read, as with a list of wallets,
// only a new gate changes the answer, so the proof is valid for the longest session. Login is the
// hash of the sign-in message that a contract account has confirmed, zero for a wallet with a key.
func (s *Signer) Prove(gate json.RawMessage, w model.Wallet, login model.Hash, v model.Verdict, recheck time.Duration) (model.Receipt, error) {
	const op = "internal/security/receipt.Prove"
	if !v.Allowed {
		return model.Receipt{}, fault.New(op, fault.Invalid, "%s does not pass the gate", w)
	}
	digest, err := s.digests.Get(gate, func() (string, error) { return GateDigest(gate) })
	if err != nil {
		return model.Receipt{}, fault.Wrap(op, err)
	}
	now, b := time.Now(), v.Block()
	r := model.Receipt{Decision: model.Granted, Wallet: w, ChainID: b.Chain, BlockNumber: b.Number, BlockHash: b.Hash,
		DecidedAt: now, GateDigest: digest, GoodUntil: now.Add(validFor(v, recheck, now) + clockSkew).UTC().Round(0)}
	if login != (model.Hash{}) {
		r.Login = login.String()
	}
	return s.Sign(r)
}

// validFor returns how long a verdict that grants a right is valid.
func validFor(v model.Verdict, recheck time.Duration, now time.Time) time.Duration {
	if len(v.Blocks) == 0 {
		recheck = maxSession
	}
	if v.Until.IsZero() {
		return recheck
	}
	if !v.Clock.Now.IsZero() {
		now = v.Clock.Now
	}
	return min(recheck, max(v.Until.Sub(now), 0))
}

// GateDigest returns a hash of a gate's JSON. It ignores white space, which is lost between nodes.
func GateDigest(gate json.RawMessage) (string, error) {
	b, err := json.Marshal(gate)
	if err != nil {
		return "", fault.As("internal/security/receipt.GateDigest", fault.Invalid, err)
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:]), nil
}

// CheckProof checks that a verified receipt proves that a wallet passes a gate now, without trust in
// the edge that sent it: a watcher must have signed it recently. By is the certificate that signed
// it. The error is Conflict for another gate and Stale for a proof that is too old.
func CheckProof(r model.Receipt, by *x509.Certificate, w model.Wallet, gateDigest string, now time.Time) error {
	const op = "internal/security/receipt.CheckProof"
	switch {
	case r.Decision != model.Granted:
		return fault.At(op, fault.Forbidden, "/proof/decision", "a %s is not a grant", r.Decision)
	case r.Wallet != w:
		return fault.At(op, fault.Forbidden, "/proof/wallet", "the proof is for another wallet")
	case !slices.Contains(by.Subject.OrganizationalUnit, string(model.WatcherRole)):
		return fault.At(op, fault.Forbidden, "/proof/certificate", "node %q is not certified as a watcher", r.Node)
	case r.GateDigest != gateDigest:
		return fault.At(op, fault.Conflict, "/proof/gate_digest", "the gate has changed since block %d", r.BlockNumber)
	case now.After(r.GoodUntil), r.DecidedAt.After(now.Add(clockSkew)):
		return fault.At(op, fault.Stale, "/proof/good_until", "the proof of block %d was valid until %s", r.BlockNumber, r.GoodUntil.Format(time.RFC3339))
	}
	return nil
}
