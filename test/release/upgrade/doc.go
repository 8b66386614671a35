// Package upgrade upgrades a running cluster of an older release node by node, in both orders,
// while viewers watch, and checks that its stored data opens whole.
//
// FROM names the commit of that release; the default is the first release. Run it with
// `make test-upgrade` or `make test-upgrade-previous`. `make upgrade-drill` takes the data of all
// releases through PostgreSQL, and back to the previous release.
//
// make test-upgrade (from 0.1, 0.2 and 0.3) and make test-upgrade-previous (from 0.4) upgrade a cluster once starting
// with the edges and once with the origin, and then roll one node back. After each step they check logins, tickets,
// receipts, revocation and stored data. Except for release 0.1, both also compare videos, keys, events and the audit
// log before the upgrade, after it and after a rollback.
//
// make upgrade-drill upgrades an origin of each release, moves it to a shared database, and rolls it back in both
// places, to 0.4, 0.3 and 0.2. It does the same with databases that those three created. Each time it compares
// everything that the origin serves, and uses a member, a key, an invitation, a webhook and an upload link. It also
// kills a migration at every step, and checks that nothing acknowledged is lost. An origin of 0.4 that goes on to
// use each feature of 0.5 (school_test.go) is restored from its backup and migrated, and taken back by the checklist of
// docs/upgrading.md.
package upgrade
