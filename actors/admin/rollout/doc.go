// Package rollout upgrades the nodes of a cluster step by step, and undoes the upgrade if the release is bad.
//
// A Plan is a pure state machine: Apply compares it with what the nodes report and returns the effects that are
// still missing. The Runner stores the plan before it carries them out, and every effect can be repeated. So any
// origin that opens the database, with the new release or the previous one, continues the rollout.
//
// The nodes judge their own releases (actors/admin/verdict) and fall back on their own (actors/admin/release).
// This package only orders their steps.
package rollout
