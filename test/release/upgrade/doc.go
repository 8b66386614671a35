// Package upgrade upgrades a running cluster of the previous release while viewers watch. build.sh builds that
// release. Package fixtures checks the stored data of all releases.
//
// Two tests upgrade node by node, starting with the edges and with the origin, and then move one node back and forth.
// After each step they check logins, tickets, receipts, revocation and stored data. Another plays shows, AV1 and
// watermarked videos while both releases run. A fourth undoes a rollout, and uses what the new build has stored.
//
// `make test-migrate` runs the tests that move an origin of this build to PostgreSQL and a bucket under load. One
// kills it at every step, and checks that nothing acknowledged is lost.
//
// The tests run in parallel, unless TIMED=yes.
package upgrade
