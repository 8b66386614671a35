package edgeapi_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

// person is a viewer who signed in at a site with the key of a wallet.
type person struct {
	wallet model.Wallet
	hash   model.Hash // of the message that was signed
	login  []byte
}

func signIn(t *testing.T, domain string) person {
	t.Helper()
	return sign(t, domain, func(i *siwe.Issuer, a model.Address) (siwe.Message, error) { return i.Issue(domain, a, 1, time.Now()) })
}

// sign signs a message with the key of a new wallet.
func sign(t *testing.T, domain string, issue func(*siwe.Issuer, model.Address) (siwe.Message, error)) person {
	t.Helper()
	key, err := crypto.GenerateKey()
	must(t, err)
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{domain}})
	must(t, err)
	m, err := issue(issuer, model.Address(crypto.PubkeyToAddress(key.PublicKey)))
	must(t, err)
	hash := sig.Hash(m.String())
	signature, err := crypto.Sign(hash[:], key)
	must(t, err)
	packed, err := login.Pack(m, signature, "")
	must(t, err)
	return person{m.Address, hash, []byte(packed)}
}

// contractLogin is the login without its signature, as of an account whose contract confirms logins.
func (p person) contractLogin() []byte { return p.login[:len(p.login)-65] }

// The edge has its own certificate, the cluster's secrets, and everything that its viewers sent it.
func TestCompromisedEdgeGetsOnlyItsViewersKeys(t *testing.T) {
	o := start(t)
	o.publish()
	edgeCerts, watcherCerts := o.certs("edge-1", model.EdgeRole), o.certs("watcher-1", model.WatcherRole)
	edge := o.client(edgeCerts)
	byEdge, err := receipt.NewSigner("edge-1", edgeCerts.Current)
	must(t, err)
	byWatcher, err := receipt.NewSigner("watcher-1", watcherCerts.Current)
	must(t, err)
	mine, other, tricked := signIn(t, "watch.example"), signIn(t, "watch.example"), signIn(t, "elsewhere.example")
	atSite := signIn(t, "blog.example")
	must(t, o.catalog.SetCommonSites(t.Context(), "", []model.Site{"https://blog.example"}))
	granted := model.Verdict{Allowed: true, Blocks: []model.BlockRef{{Chain: 1, Number: 7}}}
	prove := func(s *receipt.Signer, gate string, who model.Wallet, login model.Hash, recheck time.Duration) *model.Receipt {
		r, err := s.Prove(json.RawMessage(gate), who, login, granted, recheck)
		must(t, err)
		return &r
	}
	right := func(who model.Wallet) *model.Receipt {
		return prove(byWatcher, theGate, who, model.Hash{}, time.Minute)
	}
	changed := *right(other.wallet)
	changed.Wallet = mine.wallet
	own, err := byEdge.Sign(model.Receipt{Decision: model.Granted, Wallet: mine.wallet, Video: "v1", DecidedAt: time.Now()})
	must(t, err)
	for _, c := range []struct {
		name   string
		wallet model.Wallet
		login  []byte
		proof  *model.Receipt
		status int
		field  string
	}{
		{"key for its own viewer", mine.wallet, mine.login, right(mine.wallet), 200, ""},
		{"only its own receipt", mine.wallet, mine.login, nil, 403, ""},
		{"proof signed by itself", mine.wallet, mine.login, prove(byEdge, theGate, mine.wallet, model.Hash{}, time.Minute), 403, "/proof/certificate"},
		{"proof for another viewer", mine.wallet, mine.login, right(other.wallet), 403, "/proof/wallet"},
		{"altered proof", mine.wallet, mine.login, &changed, 403, "/proof/signature"},
		{"holder who did not sign in here", other.wallet, mine.login, right(other.wallet), 403, "/login"},
		{"holder without a login", other.wallet, nil, right(other.wallet), 403, ""},
		{"holder who signed in at another site", tricked.wallet, tricked.login, right(tricked.wallet), 403, "/login"},
		{"holder who signed in at a site of the video", atSite.wallet, atSite.login, right(atSite.wallet), 200, ""},
		{"expired proof", mine.wallet, mine.login, prove(byWatcher, theGate, mine.wallet, model.Hash{}, -time.Minute), 503, "/proof/good_until"},
		{"proof for the gate of another video", mine.wallet, mine.login, prove(byWatcher, `{"allow":["0x01"]}`, mine.wallet, model.Hash{}, time.Minute), 409, "/proof/gate_digest"},
		{"contract account, login confirmed", mine.wallet, mine.contractLogin(), prove(byWatcher, theGate, mine.wallet, mine.hash, time.Minute), 200, ""},
		{"contract account, another login confirmed", mine.wallet, mine.contractLogin(), prove(byWatcher, theGate, mine.wallet, model.Hash{9}, time.Minute), 403, "/proof/login"},
		{"contract account, login not confirmed", mine.wallet, mine.contractLogin(), right(mine.wallet), 403, "/proof/login"},
	} {
		t.Run(c.name, func(t *testing.T) {
			k := o.requestKey(t, edge, map[string]any{"video": "v1", "window": 3, "session": "s1", "wallet": c.wallet, "login": c.login, "proof": c.proof, "receipt": own})
			switch {
			case c.status == 200 && string(k.Key) != "0123456789abcdef":
				t.Errorf("no key: %+v", k.Problem)
			case c.status != 200 && (k.Problem == nil || k.Problem.Status != c.status || k.Problem.Field != c.field || k.Key != nil):
				t.Errorf("key %q, problem %+v, want %d %s", k.Key, k.Problem, c.status, c.field)
			}
		})
	}
}

// The edge that serves a television could ask for keys of all videos that the wallet may watch.
func TestLoginForAScreenGetsKeysOfOneVideo(t *testing.T) {
	o := start(t)
	o.publish()
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	watcher, err := receipt.NewSigner("watcher-1", o.certs("watcher-1", model.WatcherRole).Current)
	must(t, err)
	for video, want := range map[model.VideoID]bool{"v1": true, "v2": false} {
		who := sign(t, "watch.example", func(i *siwe.Issuer, a model.Address) (siwe.Message, error) {
			return i.IssueForScreen("watch.example", a, 1, siwe.Screen{Video: video, Code: "KTR482"}, time.Now())
		})
		proof, err := watcher.Prove(json.RawMessage(theGate), who.wallet, model.Hash{}, model.Verdict{Allowed: true, Blocks: []model.BlockRef{{Chain: 1, Number: 7}}}, time.Minute)
		must(t, err)
		k := o.requestKey(t, edge, map[string]any{"video": "v1", "window": 3, "session": "s1", "wallet": who.wallet, "login": who.login, "proof": proof})
		if (k.Key != nil) != want || !want && (k.Problem == nil || k.Problem.Status != 403 || k.Problem.Field != "/login") {
			t.Errorf("login for video %q: key of v1 %t, want %t; %+v", video, k.Key != nil, want, k.Problem)
		}
	}
}

func TestKeysFollowTheGateInForce(t *testing.T) {
	o := start(t)
	o.publish()
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	stranger := map[string]any{"video": "v1", "window": 3, "session": "s1", "wallet": model.Wallet{}}
	if k := o.requestKey(t, edge, stranger); k.Problem == nil || k.Problem.Status != 403 {
		t.Errorf("gated video: %+v", k)
	}
	setGate := func(gate string) {
		v, err := o.catalog.Get(t.Context(), "v1")
		must(t, err)
		v.Gate = json.RawMessage(gate)
		_, err = o.catalog.Put(t.Context(), v)
		must(t, err)
	}
	setGate(`{"public":true}`)
	if k := o.requestKey(t, edge, stranger); k.Key == nil {
		t.Errorf("public video: %+v", k.Problem)
	}
	setGate(theGate)
	if k := o.requestKey(t, edge, stranger); k.Key != nil {
		t.Error("a key was released although the video is gated again")
	}
}

type keyReply struct {
	Key     []byte
	Problem *struct {
		Status int
		Field  string
		Detail string
	}
}

func (o *origin) requestKey(t *testing.T, edge *http.Client, wish map[string]any) keyReply {
	t.Helper()
	body, err := json.Marshal(map[string]any{"keys": []any{wish}})
	must(t, err)
	a := resttest.Send(t, edge, "POST", o.url+"/keys", string(body))
	var got struct{ Keys []keyReply }
	must(t, json.Unmarshal(a.Bytes, &got))
	if a.StatusCode != 200 || len(got.Keys) != 1 {
		t.Fatalf("%s %s", a.Status, a.Bytes)
	}
	return got.Keys[0]
}

// A compromised edge keeps the logins of its viewers.
func TestClosedSessionsAndEndedLoginsGetNoKeys(t *testing.T) {
	o := start(t)
	o.publish()
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	watcher, err := receipt.NewSigner("watcher-1", o.certs("watcher-1", model.WatcherRole).Current)
	must(t, err)
	who := signIn(t, "watch.example")
	granted := model.Verdict{Allowed: true, Blocks: []model.BlockRef{{Chain: 1, Number: 7}}}
	ask := func(session string, login []byte, confirmed model.Hash) keyReply {
		proof, err := watcher.Prove(json.RawMessage(theGate), who.wallet, confirmed, granted, time.Minute)
		must(t, err)
		return o.requestKey(t, edge, map[string]any{"video": "v1", "window": 3, "session": session, "wallet": who.wallet, "login": login, "proof": proof})
	}
	over := func(id string, until time.Duration) {
		must(t, o.catalog.KeepClosings(t.Context(), []model.Closing{{ID: id, Wallet: who.wallet, Until: time.Now().Add(until)}}))
	}
	over("closed", time.Hour)
	if k := ask("closed", who.login, model.Hash{}); k.Problem == nil || k.Problem.Status != http.StatusNotFound {
		t.Errorf("closed session: %+v", k)
	}
	if k := ask("open", who.login, model.Hash{}); k.Key == nil {
		t.Fatalf("another session of the login: %+v", k.Problem)
	}
	over(string(model.SignIn{Hash: who.hash}.ID()), -time.Second) // all its sessions have ended, but the login is valid for weeks
	for name, k := range map[string]keyReply{
		"signed out":                       ask("new", who.login, model.Hash{}),
		"signed out, without signature":    ask("new", who.contractLogin(), who.hash),
		"signed out, signature re-encoded": ask("new", rewritten(who.login), model.Hash{}),
	} {
		if k.Problem == nil || k.Problem.Status != http.StatusUnauthorized || k.Problem.Field != "/login" {
			t.Errorf("%s: %+v", name, k)
		}
	}
}

// rewritten is the same login with its signature in the other valid encoding.
func rewritten(login []byte) []byte {
	out := bytes.Clone(login)
	out[len(out)-1] += 27
	return out
}
