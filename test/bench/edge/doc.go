// Command edge measures the cost of serving gated content: CPU seconds of the server processes,
// for our edge and for common alternatives.
//
//   - gated: a node with the edge role, as in production, with sessions of a wallet that
//     holds a pass on a dev chain. Its other work (following the chain and the cluster)
//     is included.
//   - other: the same with another build of streamgate (-other DIR). run.sh passes that of the
//     commit AGAINST, and names the contender after its commit.
//   - ungated: the edge's server and cache in a process of this program, where every
//     ticket is valid and no session ends. The difference to gated is the cost of gating.
//   - caddy: Caddy with forward_auth; nginx: nginx with auth_request. Both ask the same
//     small Go server for each request, which is included. nginx-open: nginx without it.
//   - ngtcp2: the example server of ngtcp2, if nginx has no HTTP/3.
//   - bare: quic-go's http3.Server, serving from memory.
//
// All speak HTTP/3, except those with names in -h2.
//
// Each contender has its own load generator, which is not measured. Rounds are interleaved: all
// contenders run at a size before the next round. There are two patterns: viewers behind emulated
// internet connections who request an object every few seconds, and connections on loopback that
// request one after the other.
//
// It needs its own network namespace: start it with test/bench/edge/run.sh.
//
// # Method
//
// Each emulated connection has its own address and a queue of 100 ms. The load generator delays the packets, at no cost
// to the server. The servers see a network card with segmentation offload, and take turns after a warm-up of 2 s. Only
// rounds without errors count. The edge collapses its memory into huge pages mostly between turns, so the figures
// include little of that work.
//
// HTTP/3 needs nginx 1.25 or newer, so the benchmark unpacks Debian's newest, or uses NGINX=/usr/local/sbin/nginx;
// without one, it uses ngtcp2's example server, without a gate. nginx runs with quic_gso on and
// http3_stream_buffer_size 1m, because the default of 64 KB, though cheaper, halves the speed for viewers who are 50 ms
// away.
//
// # Where the time goes
//
// With 200 connections on loopback:
//
//   - HTTP/3, 1 MiB: quic-go's packing and sending 45 %, system calls 24 %, memmove 11 %, AES 8 %, acknowledgements 6
//     %, StreamGate below 2 %. quic-go wakes a goroutine for every 20 KB.
//   - HTTP/3, 2 KB: quic-go's connections 38 %, and requests 31 %, including StreamGate's handler with 13 to 15 %.
//     quic-go starts a goroutine per request.
//   - HTTP/2, 1 MiB: system calls 34 %, AES 16 %, net/http's frames 14 %, memmove 9 %.
//
// An idle edge mostly pays for wake-ups. Badger's two compactors each poll 20 times a second in every open database,
// which cannot be configured. The rest is gossip and health checks.
package main
