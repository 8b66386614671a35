// Package rollout upgrades the nodes of a cluster step by step, and undoes the upgrade if the release is bad.
//
// A Plan is a pure state machine: Apply compares it with what the nodes report and returns the effects that are
// still missing. The Runner stores the plan before it carries them out, and every effect can be repeated. So any
// origin that opens the database, with the new release or the previous one, continues the rollout.
//
// The nodes judge their own releases (actors/admin/verdict) and fall back on their own (actors/admin/release).
// This package only orders their steps.
//
// # Why a stored plan is reconciled
//
// A rollout restarts the process that runs it, and may hand it to a standby or back to the previous release. A script
// in the operator's terminal would not survive that, nor undo a release that fails at night. Because each round starts
// from the nodes' reports, a lost answer, a reinstalled node and a crashed origin need no code of their own.
//
// Steps last seconds instead of the hours that statistical canary analysis needs, because trial plays supply the
// evidence without real viewers. An outage elsewhere pauses a rollout instead of undoing it, since an undo restarts
// nodes too.
//
// Independent origins do not share the plan. Before it starts one, an origin marks itself as starting and asks the
// others whether they have one. Two that start at once may both be refused, but never both accepted.
//
// # Order and commit
//
// The canary is a node with only the edge role if possible, and never an origin. An edge's drain is skipped if no other
// edge could take its viewers. The next step starts when the soak is over and the nodes are ready again. A node that
// joins meanwhile becomes the last step. An undo takes the nodes in reverse order, each edge after its drain.
//
// No node commits before all nodes run the release, so a failure on a retired edge still undoes the rollout. If the
// release fails on a node after others have committed, that node retries it every minute.
package rollout
