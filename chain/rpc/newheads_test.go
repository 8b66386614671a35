package rpc_test

import (
	"context"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common/hexutil"
	gethrpc "github.com/ethereum/go-ethereum/rpc"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
)

// headsService is the namespace eth of a provider that only takes subscriptions.
type headsService struct{ subscriptions chan *gethrpc.Subscription }

func (headsService) ChainId() hexutil.Uint64 { return 1 }

func (headsService) GetCode(string, string) hexutil.Bytes { return nil }

func (s headsService) NewHeads(ctx context.Context) (*gethrpc.Subscription, error) {
	notifier, _ := gethrpc.NotifierFromContext(ctx)
	subscription := notifier.CreateSubscription()
	s.subscriptions <- subscription
	return subscription, nil
}

// The watcher ends its subscription when the provider has stopped answering, and only then turns to the next.
func TestFollowEndsWithoutAskingTheProvider(t *testing.T) {
	service, node := headsService{make(chan *gethrpc.Subscription, 1)}, gethrpc.NewServer()
	if err := node.RegisterName("eth", service); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(node.WebsocketHandler(nil))
	defer server.Close()
	at := chains.Provider{WS: strings.Replace(server.URL, "http", "ws", 1)}
	client, err := rpc.Dial(t.Context(), chains.Chain{ID: 1}, at, rpc.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if err := client.Follow(ctx, func(rpc.Header) { cancel() }); err != nil {
		t.Fatal(err)
	}
	// The server reports a closed connection as an error, and eth_unsubscribe as none.
	if err := <-(<-service.subscriptions).Err(); err == nil {
		t.Error("the client waited for eth_unsubscribe")
	}
}
