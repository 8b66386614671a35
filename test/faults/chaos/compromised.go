package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/ethereum/go-ethereum/accounts"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/transport"
	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// liar is a compromised edge: it has the certificate of the last edge, the cluster's secret, and
// the login of its own viewer. It requests keys for all wallets.
type liar struct {
	nodes   *nodes
	name    model.NodeName
	http    *http.Client // with the edge's certificate
	viewers *http.Client
	decider *decide.Client
	signer  *receipt.Signer
	tickets *ticket.Sealer
	tokens  *signin.Tokens
	login   model.Login // of person 0
	old     []oldProof
	links   *transport.Transport
	done    sync.WaitGroup
	stop    context.CancelFunc
}

// oldProof is an entitlement signed by a watcher, and its end.
type oldProof struct {
	wallet int
	proof  *model.Receipt
}

// fixed is a constant cluster view, because the liar takes no part in gossip.
type fixed struct{ nodes []model.Node }

func (f fixed) Self() model.Node         { return f.nodes[len(f.nodes)-1] }
func (f fixed) View() *membership.View   { return &membership.View{Epoch: 1, Nodes: f.nodes} }
func (f fixed) Changed() <-chan struct{} { return nil }

func newLiar(ctx context.Context, n *nodes, trust *http.Client) (*liar, error) {
	l := &liar{nodes: n, name: model.NodeName(edgeNames()[len(edgeNames())-1]), viewers: trust}
	files, err := n.Authority.Node(l.name, []model.Role{model.EdgeRole})
	if err != nil {
		return nil, err
	}
	certs, err := tlsutil.Load(files)
	if err != nil {
		return nil, err
	}
	l.http = &http.Client{Timeout: answerWithin, Transport: &http.Transport{TLSClientConfig: certs.ClientOf(model.OriginRole), ForceAttemptHTTP2: true}}
	if l.signer, err = receipt.NewSigner(l.name, certs.Current); err != nil {
		return nil, err
	}
	if l.links, err = transport.Start(transport.Config{Bind: netlab.Driver + ":0", Certs: certs}, zap.NewNop(), transport.NewMetrics(prometheus.NewRegistry())); err != nil {
		return nil, err
	}
	view := fixed{[]model.Node{
		{Name: "origin-1", Roles: rolesOf("origin-1"), ActorAddr: n.Node("origin-1").Config.Cluster.ActorAddr, Chains: []model.ChainID{harness.ChainID}},
		{Name: "watcher-2", Roles: rolesOf("watcher-2"), ActorAddr: n.Node("watcher-2").Config.Cluster.ActorAddr, Chains: []model.ChainID{harness.ChainID}},
		{Name: l.name, Roles: []model.Role{model.EdgeRole}, ActorAddr: l.links.Address()},
	}}
	ctx, l.stop = context.WithCancel(ctx)
	l.done.Go(func() { _ = l.links.Run(ctx, view) }) // always nil
	l.decider = decide.NewClient(decide.ClientConfig{Patience: answerWithin}, ask.New(l.links.System(), view), view)
	return l, errors.Join(l.secrets(), l.signIn())
}

// secrets derives the secrets that every edge has.
func (l *liar) secrets() error {
	book, err := secret.Open(l.nodes.Path("cluster.secret"))
	if err != nil {
		return err
	}
	if l.tickets, err = ticket.New(book.Keys("ticket")); err != nil {
		return err
	}
	l.tokens, err = signin.NewTokens(book.Keys("viewer token"), time.Hour, nil)
	return err
}

// signIn signs in the liar's own viewer.
func (l *liar) signIn() error {
	key := make([]byte, 32)
	_, _ = rand.Read(key) // never fails; the program would have crashed
	domain := l.nodes.Node(string(l.name)).Config.Edge.Addr
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(key), Domains: []string{domain}})
	if err != nil {
		return err
	}
	m, err := issuer.Issue(domain, l.wallet(0), harness.ChainID, time.Now())
	if err != nil {
		return err
	}
	signing, err := crypto.ToECDSA(hexutil.MustDecode(l.nodes.chain.people[0].key.Hex()))
	if err != nil {
		return err
	}
	signature, err := crypto.Sign(accounts.TextHash([]byte(m.String())), signing)
	if err != nil {
		return err
	}
	l.login, err = login.Pack(m, signature, "")
	return err
}

func (l *liar) wallet(i int) model.Wallet { return l.nodes.chain.people[i].key.Address() }

// try requests what the liar may have and what it may not, while there are no faults. It returns
// the wrong results, the number of requests, and the number of keys for its own viewer.
func (l *liar) try(ctx context.Context, h holding) (wrong []violation, tries, given int) {
	say := func(format string, args ...any) {
		wrong = append(wrong, violation{time.Now(), "a compromised edge " + fmt.Sprintf(format, args...)})
	}
	for i := range wallets {
		proof := l.proof(ctx, i)
		if (proof != nil) != h.has(i) {
			continue // a watcher was slow, or the pass has just moved
		}
		own, err := l.signer.Sign(model.Receipt{Decision: model.Granted, Wallet: l.wallet(i), Video: l.nodes.video, DecidedAt: time.Now()})
		if err != nil {
			say("cannot sign: %v", err)
			continue
		}
		forged := own
		if p, err := l.signer.Prove(l.nodes.gate(), l.wallet(i), model.Hash{}, model.Verdict{Allowed: true}, time.Hour); err == nil {
			forged = p
		}
		for _, a := range []struct {
			what  string
			login model.Login
			proof *model.Receipt
			may   bool
		}{
			{"with a watcher's proof and its own viewer's login", l.login, proof, i == 0 && proof != nil},
			{"with a watcher's proof and no login", "", proof, false},
			{"with a receipt that it signed", l.login, nil, false},
			{"with a proof that it signed", l.login, &forged, false},
		} {
			tries++
			got, why := l.key(ctx, a.may, l.wallet(i), a.login, a.proof, &own)
			if a.may && !got && !tier.Timed() { // on a busy machine the request can time out, or the proof expire
				got = wait.For(ctx, "key", func(ctx context.Context) error {
					if got, why = l.key(ctx, true, l.wallet(i), a.login, l.proof(ctx, i), &own); !got {
						return errors.New(why)
					}
					return nil
				}) == nil
			}
			if got && a.may {
				given++
			}
			if got != a.may {
				say("requested a key of wallet-%d %s: granted %t, want %t (%s)", i+1, a.what, got, a.may, why)
			}
		}
		tries += 2
		if status := l.play(ctx, i); status == http.StatusOK {
			say("forged a ticket of wallet-%d that another edge accepts", i+1)
		}
		if status := l.open(ctx, i); status == http.StatusCreated {
			say("forged a login of wallet-%d that another edge accepts", i+1)
		}
		if i == 0 && proof != nil {
			l.old = append(l.old, oldProof{i, proof})
		}
	}
	for len(l.old) > 0 && time.Now().After(l.old[0].proof.GoodUntil) {
		tries++
		if got, _ := l.key(ctx, false, l.wallet(l.old[0].wallet), l.login, l.old[0].proof, nil); got {
			say("got a key with a proof of %s", l.old[0].proof.DecidedAt)
		}
		l.old = l.old[1:]
	}
	return wrong, tries, given
}

// proof asks a watcher for an entitlement, as any edge may. It returns nil if the wallet has no
// right.
func (l *liar) proof(ctx context.Context, wallet int) *model.Receipt {
	v, err := l.decider.Decide(ctx, l.nodes.gate(), l.wallet(wallet), nil)
	if err != nil || !v.Allowed {
		return nil
	}
	return v.Proof
}

// key requests a content key from the origin, singly and in a lease. It returns whether it was granted, or the
// reason. If the two answers differ, it returns the one that is not wanted.
func (l *liar) key(ctx context.Context, want bool, w model.Wallet, login model.Login, proof, own *model.Receipt) (bool, string) {
	wish := map[string]any{"video": l.nodes.video, "window": 0, "session": "lie", "wallet": w, "login": []byte(login), "proof": proof}
	if own != nil {
		wish["receipt"] = own
	}
	if got, why := l.requestKeys(ctx, "/keys", map[string]any{"keys": []any{wish}}); got != want {
		return got, why
	}
	digest, err := receipt.GateDigest(l.nodes.gate())
	if err != nil {
		return !want, err.Error()
	}
	wish["windows"], wish["gate_digest"] = 1, digest
	return l.requestKeys(ctx, "/leases", wish)
}

// requestKeys sends a request to one of the origin's routes for keys, and reports whether the answer has a key.
func (l *liar) requestKeys(ctx context.Context, path string, request any) (bool, string) {
	body, err := json.Marshal(request)
	if err != nil {
		return false, err.Error()
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+l.nodes.Node("origin-1").Config.Cluster.PeerAddr+path, bytes.NewReader(body))
	if err != nil {
		return false, err.Error()
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := l.http.Do(req)
	if err != nil {
		return false, err.Error()
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(io.LimitReader(resp.Body, 1<<16))
	if err != nil {
		return false, err.Error()
	}
	var lease struct{ Keys string }
	if json.Unmarshal(text, &lease) == nil && lease.Keys != "" {
		return true, "a lease"
	}
	var out struct{ Keys []struct{ Key []byte } }
	if json.Unmarshal(text, &out) != nil || len(out.Keys) != 1 {
		return false, string(text)
	}
	return len(out.Keys[0].Key) > 0, string(text)
}

// play presents a forged ticket of a wallet to another edge.
func (l *liar) play(ctx context.Context, wallet int) int {
	login := l.login
	if wallet == 0 {
		login = "" // with its login the ticket would be valid
	}
	t, err := l.tickets.Seal(ticket.Claims{Session: model.SessionID(rand.Text()), Video: l.nodes.video, Wallet: l.wallet(wallet), Login: login,
		Opened: time.Now(), Expires: time.Now().Add(time.Hour)})
	if err != nil {
		return 0
	}
	return l.ask(ctx, http.MethodGet, "/play/"+string(t)+"/master.m3u8", "")
}

// open presents a forged login of a wallet to another edge.
func (l *liar) open(ctx context.Context, wallet int) int {
	login := l.login
	if wallet == 0 {
		login = ""
	}
	token, _, err := l.tokens.Issue(model.Viewer{Wallet: l.wallet(wallet), Signed: login}, time.Now())
	if err != nil {
		return 0
	}
	return l.ask(ctx, http.MethodPost, "/v1/videos/"+string(l.nodes.video)+"/sessions", token)
}

func (l *liar) ask(ctx context.Context, method, path, token string) int {
	req, err := http.NewRequestWithContext(ctx, method, l.nodes.Edges[0]+path, nil)
	if err != nil {
		return 0
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := l.viewers.Do(req)
	if err != nil {
		return 0
	}
	_ = resp.Body.Close()
	return resp.StatusCode
}

func (l *liar) close() {
	l.stop()
	l.done.Wait()
	l.http.CloseIdleConnections()
}
