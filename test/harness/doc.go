// Package harness starts StreamGate for tests and benchmarks, with one process per node, and acts on it from outside:
// as an operator, a creator, a viewer or a fault. Functions return errors, so that main programs can use them too;
// those that take a testing.TB are shorthands that fail the test.
//
// There are three ways to get a cluster:
//
//   - [Start] runs `streamgate demo`: an origin, two edges, a dev chain, wallets and a published video.
//   - A [Deployment] creates credentials and a configuration file for each [Node], with any roles and on any hosts.
//     Package fleet builds the deployment that most benchmarks use, and package distant one with a real link.
//   - A [Program] runs commands such as `cluster init` and `join`, as an operator does.
//
// A [Cluster] holds what clients need to reach any of them. A [Process] can be signalled, frozen, killed and
// restarted, and never outlives the test. A test that does any of this starts its own cluster. [StartChain] runs
// the dev chain.
//
// Package viewer signs viewers in and plays videos. The other packages below this one have few dependencies, so that
// unit tests can import them: ports reserves ports, wait polls for a condition, tier selects tests, hardfork
// selects the dev chain's fork, netlab builds and disturbs networks, and pgtest and s3test run storage servers.
//
// # Simulated provider latency
//
// Nodes are 150 ms from their RPC provider in the browser tests, in the Go tests that start a demo, and in
// test-payments and test-cards. The tests' own wallets reach the chain directly. To keep CI short, test-payments-short
// has that latency only for a sponsored claim, a purchase for USDC and one by card. To change it, use:
//
//   - for a run, or in streamgate demo: the variable that test/browser/demo.mjs sets;
//   - during a browser test: setProviderDelay and setProviderDown of test/browser/provider.mjs;
//   - during a Go test: [Cluster.SetProviderDelay];
//   - in test/faults/payments: the flag -round-trip 300ms.
package harness
