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
package harness
