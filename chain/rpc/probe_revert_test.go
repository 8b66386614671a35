package rpc_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
)

// A provider may report a revert with an error that we do not know yet.
func TestUnknownRevertErrorIsRecognisedByProbing(t *testing.T) {
	const refuses, returns = "01020304", "60005260206000f3"
	for name, tc := range map[string]struct {
		says func(data string) string // the error for this data; empty for success
		no   bool
	}{
		"for every revert": {func(data string) string {
			if strings.HasSuffix(data, returns) {
				return ""
			}
			return "computer says 17"
		}, true},
		"for this call alone": {func(data string) string {
			if strings.HasSuffix(data, refuses) {
				return "computer says 17"
			}
			return map[bool]string{true: "", false: "execution reverted"}[strings.HasSuffix(data, returns)]
		}, false},
		"for everything": {func(string) string { return "computer says 17" }, false},
	} {
		t.Run(name, func(t *testing.T) {
			one := func(raw json.RawMessage) json.RawMessage {
				var c struct {
					ID     json.RawMessage
					Method string
					Params []json.RawMessage
				}
				_ = json.Unmarshal(raw, &c)
				result := `"result":"0x"`
				if c.Method == "eth_chainId" {
					result = `"result":"0x1"`
				}
				if c.Method == "eth_call" {
					var msg struct{ Data string }
					_ = json.Unmarshal(c.Params[0], &msg)
					if result = `"result":"0x` + ones + `"`; tc.says(msg.Data) != "" {
						result = fmt.Sprintf(`"error":{"code":-32077,"message":%q}`, tc.says(msg.Data))
					}
				}
				return json.RawMessage(fmt.Sprintf(`{"jsonrpc":"2.0","id":%s,%s}`, c.ID, result))
			}
			s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				var batch []json.RawMessage
				if json.Unmarshal(body, &batch) != nil {
					_, _ = w.Write(one(body))
					return
				}
				for i := range batch {
					batch[i] = one(batch[i])
				}
				_ = json.NewEncoder(w).Encode(batch)
			}))
			defer s.Close()
			facts, err := chains.New(chains.Config{ID: 1, RPC: []string{s.URL}})
			if err != nil {
				t.Fatal(err)
			}
			facts.MulticallCode = nil
			c, err := rpc.Dial(t.Context(), facts, facts.Providers[0], metrics())
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			got, err := c.Read(t.Context(), []rpc.Call{{Block: model.Hash{1}, To: model.Address{1}, Data: []byte{1, 2, 3, 4}}})
			if err != nil || got[0].Reverted != tc.no || (got[0].Err == nil) != tc.no {
				t.Errorf("%+v, %v", got, err)
			}
		})
	}
}

// The probes are contract creations, which cost over 200,000 gas with Amsterdam.
func TestProbesHaveEnoughGas(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		w := beginFork(t, false, amsterdam)
		node := &toll{node: w.chain.URL()}
		s := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			answer := httptest.NewRecorder()
			node.ServeHTTP(answer, r)
			reworded := strings.NewReplacer(`"code":3,`, `"code":-32077,`, "execution reverted", "computer says no", `,"data":"0x"`, "")
			_, _ = reworded.WriteString(out, answer.Body.String())
		}))
		defer s.Close()
		c, _ := remembers(t, s.URL)
		refuses := deploy(t, w, "0x5f5ffd") // REVERT without a reason
		got, err := c.Read(t.Context(), []rpc.Call{{Block: w.chain.Head().Hash, To: refuses, Gas: 1_000_000}})
		if err != nil || got[0].Err != nil || !got[0].Reverted {
			t.Errorf("%+v, %v", got, err)
		}
	})
}
