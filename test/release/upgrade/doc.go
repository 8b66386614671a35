// Package upgrade upgrades a running cluster of an older release node by node, in both orders,
// while viewers watch, and checks that its stored data opens whole.
//
// FROM names that release (0.4, previous) or a commit; the default is the previous release in deploy/releases.txt.
// The tests run in parallel, unless TIMED=yes.
//
// make test-upgrade-previous and make test-upgrade (from each release before that) upgrade a cluster once starting
// with the edges and once with the origin, and then roll one node back. After each step they check logins, tickets,
// receipts, revocation and stored data. Except for release 0.1, both also compare videos, keys, events and the audit
// log before the upgrade, after it and after a rollback.
//
// make upgrade-drill upgrades an origin of each release, moves it to a shared database, and rolls it back in both
// places, to each since 0.2. It does the same with databases that those releases created. Each time it compares
// everything that the origin serves, and uses a member, a key, an invitation, a webhook and an upload link. It also
// kills a migration at every step, and checks that nothing acknowledged is lost. An origin of 0.4 that goes on to
// use each feature of 0.5 (school_test.go) is restored from its backup and migrated, and taken back by the checklist of
// docs/upgrading.md. A customer with an email account watches at older edges, and keeps her pass through a restore, an
// erasure and a rollback (accounts_test.go).
package upgrade
