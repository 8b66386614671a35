package e2e

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// threeRegions has an origin, and an edge in each of three regions.
type threeRegions struct {
	*harness.Deployment
	t                      *testing.T
	c                      viewer.Client
	origin, eu, us, asia   *harness.Node
	video                  model.VideoID
	regular, newcomer, key harness.Signer // two passkeys and a wallet, which the gate admits
}

func startThreeRegions(t *testing.T) *threeRegions {
	demo := shared(t) // for its chain
	r := &threeRegions{Deployment: harness.Deploy(t), t: t, regular: harness.NewPasskey(), newcomer: harness.NewPasskey()}
	r.Chains = []conf.Chain{{ID: harness.ChainID, Name: "dev chain", RPC: []string{demo.RPC}, BlockTime: time.Second, Window: 96}}
	r.key = harness.Signer{Address: demo.alice.Address, Sign: func(message string) string {
		signature, err := demo.alice.Sign(message)
		noError(t, err)
		return signature
	}}

	add := func(name, region string, roles ...model.Role) *harness.Node {
		n, err := r.Add(name, netlab.Loopback, roles...)
		noError(t, err)
		n.Config.Node.Region = region
		return n
	}
	r.origin = add("origin-1", "eu", model.OriginRole, model.WatcherRole)
	r.eu = add("edge-1", "eu", model.EdgeRole)
	r.us = add("edge-2", "us", model.EdgeRole, model.WatcherRole)
	r.asia = add("edge-3", "asia", model.EdgeRole)
	noError(t, r.Start(t.Context()))

	gate := fmt.Sprintf(`{"any":[{"allow":[%q,%q,%q]}]}`, r.regular.Address, r.newcomer.Address, r.key.Address)
	var err error
	r.video, err = r.Publish(t.Context(), harness.TinyFilm(t), "lost origin", json.RawMessage(gate))
	noError(t, err)
	r.c = r.Viewer()
	return r
}

// signed has a message of an edge signed, and returns a function that sends it to any edge and expects a status.
func (r *threeRegions) signed(issuer *harness.Node, s harness.Signer) func(at *harness.Node, status int) {
	ch, err := r.c.Challenge(r.t.Context(), issuer.Base, s.Address)
	noError(r.t, err)
	in := map[string]string{"message": ch.Message, "signature": s.Sign(ch.Message)}

	return func(at *harness.Node, status int) {
		r.t.Helper()
		noError(r.t, r.c.Call(r.t.Context(), http.MethodPost, at.Base+"/v1/auth/verify", "", in, status, nil))
	}
}

// code is like signed, for the code with which a frame takes over a login.
func (r *threeRegions) code(issuer *harness.Node, token string) func(at *harness.Node, status int) {
	sum := sha256.Sum256([]byte("secret"))
	in := map[string]string{"challenge": base64.RawURLEncoding.EncodeToString(sum[:])}
	var made struct{ Code string }
	noError(r.t, r.c.Call(r.t.Context(), http.MethodPost, issuer.Base+"/v1/auth/codes", token, in, http.StatusOK, &made))

	return func(at *harness.Node, status int) {
		r.t.Helper()
		in := map[string]string{"code": made.Code, "secret": "secret"}
		noError(r.t, r.c.Call(r.t.Context(), http.MethodPost, at.Base+"/v1/auth/codes/use", "", in, status, nil))
	}
}

// pair opens the video on a screen with the wallet on a phone, and returns the screen's token.
func (r *threeRegions) pair(at *harness.Node) string {
	post := func(url string, in map[string]any) (out map[string]any) {
		noError(r.t, r.c.Call(r.t.Context(), http.MethodPost, url, "", in, http.StatusOK, &out))
		return out
	}
	screen := post(at.Base+"/v1/auth/device", map[string]any{"video": r.video})

	phone := strings.TrimSuffix(screen["verification_uri"].(string), "/link") + "/v1/auth/device"
	issued := post(phone+"/nonce", map[string]any{"user_code": screen["user_code"], "address": r.key.Address, "chain_id": harness.ChainID})
	message := issued["message"].(string)
	post(phone+"/approve", map[string]any{"user_code": screen["user_code"], "message": message, "signature": r.key.Sign(message)})

	return post(at.Base+"/v1/auth/device/token", map[string]any{"device_code": screen["device_code"]})["token"].(string)
}

func (r *threeRegions) plays(at *harness.Node, token string) (s harness.Session) {
	r.t.Helper()
	wait.Eventually(r.t, at.Name+" plays", func(ctx context.Context) (err error) {
		s, err = playThrough(ctx, r.c, at.Base, token, r.video)
		return err
	})
	return s
}

func TestSignedLoginsWorkOnceAcrossAnOutage(t *testing.T) {
	slow(t)
	const ok, refused = http.StatusOK, http.StatusUnauthorized
	r := startThreeRegions(t)
	before := r.signed(r.us, r.key)
	before(r.us, ok)

	noError(t, r.origin.Freeze())
	defer r.origin.Thaw()
	awaitWarning(t, r.c, r.us.Base, "no-origin")
	during, unsent := r.signed(r.us, r.key), r.signed(r.us, r.key)
	before(r.us, http.StatusServiceUnavailable)
	during(r.asia, refused)
	during(r.us, ok)
	during(r.us, refused)

	code := r.code(r.us, r.LoginAs(t, r.us.Base, r.key))
	code(r.asia, ok)
	code(r.eu, refused)
	code(r.us, refused)

	noError(t, r.origin.Thaw())
	r.plays(r.us, r.LoginAs(t, r.us.Base, r.key))
	during(r.us, refused)
	during(r.asia, refused)
	unsent(r.us, ok)

	r.us.Kill()
	noError(t, r.Launch(r.us), r.us.AwaitReady(t.Context()))
	during(r.us, refused)
	code(r.us, refused)
}

func TestPasskeysAndPairingOutlastTheOriginsRegion(t *testing.T) {
	slow(t)
	r := startThreeRegions(t)
	session := r.plays(r.eu, r.LoginAs(t, r.eu.Base, r.regular))
	r.plays(r.us, r.LoginAs(t, r.us.Base, r.key))

	r.origin.Kill()
	r.eu.Kill()
	wait.Eventually(t, "the session continues in another region", func(ctx context.Context) error {
		return r.c.Served(ctx, session.At(r.us.Base).URL("key/0"))
	})
	wait.Eventually(t, "the edge without a lease names the other", func(ctx context.Context) error {
		_, err := r.c.Open(ctx, r.asia.Base, "", string(r.video))
		if !strings.Contains(fmt.Sprint(err), "use "+r.us.Base) {
			return fmt.Errorf("it answers %v", err)
		}
		return nil
	})
	token := r.LoginAs(t, r.asia.Base, r.newcomer)
	r.plays(r.us, token)
	r.LoginAs(t, r.us.Base, r.key) // waits until this edge counts the silence as an outage too
	r.plays(r.us, r.pair(r.us))

	// Neither the origin nor this edge has seen that login.
	noError(t, r.Launch(r.origin), r.Launch(r.eu))
	r.plays(r.eu, token)
}
