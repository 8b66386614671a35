package model

import "time"

// Formats says which data formats a release handles. A format covers everything that nodes store, and the rules of gates.
type Formats struct {
	Reads  int `json:"reads"`  // the newest format that it reads
	Writes int `json:"writes"` // the format that it writes from its first start
	// WritesAfterCommit is the format that it writes once its rollout is committed.
	WritesAfterCommit int `json:"writes_after_commit"`
}

// Release is a program that a node has on its disk.
type Release struct {
	Version  string
	Formats  Formats
	StagedAt time.Time
	// Problem says why the node refuses to run it: it does not start, rejects the configuration, or could not be undone.
	Problem string
}

// NodeReleases is a node's part in a rollout.
type NodeReleases struct {
	Staging   bool      // node.staged_upgrades is in effect
	Running   string    // the version that answers
	Committed string    // the version that the node falls back to; Running outside of a rollout
	Staged    []Release // the other programs on its disk, newest first
	Ready     bool
	Trial     Trial // of Running
	// Reverted is the last release that the node gave up on its own; nil if none since the last switch.
	Reverted *Reversal
}

// Reversal records why a node went back to its committed release.
type Reversal struct {
	Version string
	Reason  string
	At      time.Time
}
