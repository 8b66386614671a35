package main

import (
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/node/demo/mailbox"
)

// distance is the round trip to the chain's provider, for requests with a key.
const distance = 150 * time.Millisecond

// keyPrefix begins every key that the chain's provider has issued.
const keyPrefix = "k3yOfTheProvider"

// faults breaks the providers as expired keys and new accounts do.
type faults struct {
	stripe *fakestripe.Server
	broken sync.Map // has chain, mail or one key of the chain
}

// ServeHTTP breaks a provider or expires a key with PUT /NAME, and repairs it with DELETE.
func (f *faults) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name, breaks := r.PathValue("name"), r.Method == http.MethodPut
	f.broken.Store(name, breaks)
	if name != "stripe" {
		return
	}

	if err := f.stripe.Configure(fakestripe.Settings{KeyExpired: breaks}); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

func (f *faults) isBroken(name string) bool {
	breaks, _ := f.broken.Load(name)
	return breaks == true
}

// withKey is the chain as a distant provider offers it under a key.
func (f *faults) withKey(chain http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(distance)

		key := r.PathValue("key")
		isExpired := f.isBroken("chain") || f.isBroken(key)
		if strings.HasPrefix(key, keyPrefix) && !isExpired {
			r.URL.Path = "/"
			chain.ServeHTTP(w, r)
			return
		}

		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusUnauthorized)
		_, _ = io.WriteString(w, `{"jsonrpc":"2.0","id":1,"error":{"code":-32600,"message":"Must be authenticated!"}}`)
	})
}

// checkSender answers as Amazon SES does, after the message's content.
func (f *faults) checkSender(mailbox.Message) error {
	if f.isBroken("mail") {
		return mailbox.Reply("554 Message rejected: Email address is not verified.")
	}
	return nil
}
