// Package customers answers who has, had or is owed a pass, across all passes, and when they last watched. For one
// customer, it also tells what has happened (history.go, refusals.go), and why they cannot watch (diagnosis.go).
//
// It stores nothing. Each answer joins the origin's records as they are now, so an erased wallet is gone at once. It
// caches only what the chain says, which is public: who holds each token, and until when.
//
// One customer is one email address. Passes without an address belong to the customer who has their wallet.
package customers
