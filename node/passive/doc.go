// Package passive keeps a restored copy of an origin from acting beside its original. Both have the paying key, the
// Stripe account and the mail server, so they would send every transaction and every email twice.
//
// A restore leaves a State in the data folder. With it, the copy is passive if it is a trial, and from the moment that
// its original answers a probe. Only the operator ends that, because an original that is silent may just be restarting.
//
// The package decides. node and node/origin hold back what a passive copy must not do, and build the roles again when
// the decision changes.
package passive
