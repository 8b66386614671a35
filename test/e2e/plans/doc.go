// Package plans changes the gates, series, prices and videos of a running site at random, and compares the plans that
// its pages show with what the chain says about wallets that hold each pass. SEED repeats a run, and N sets its steps.
package plans
