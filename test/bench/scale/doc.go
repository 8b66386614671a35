// Command scale measures what edges and their viewers cost one origin and one watcher, with the embedded database and
// with PostgreSQL 2 ms away. It measures a tenth of the edges and sessions, and then grows the same cluster to all of them.
//
// Origin, watcher, chain and PostgreSQL are real processes. The edges run in this process, each with its own certificate,
// ports and database, and with all of the edge's code except the server for viewers. Simulated viewers call what that
// server would call, so origin and watcher get the requests of real edges at their real rates.
//
// With -premiere, all sessions wait for one announced video instead, and it measures the start.
//
// With -show, ffmpeg sends 720p at 3 Mbit/s to an origin 150 ms from the edges, which are in five regions. Each edge
// fetches every part of both renditions. It compares what the origin sends to five edges and to all, and when edges have a
// part. Then three relays, which are real processes, are killed, frozen and drained in turn. There is no distance within
// a region.
//
// With -closed, the origin has that many closed sessions, and 556 more each second. Two real edges 150 ms away read them,
// and it measures that, their memory, sign-outs, and what an origin's restart costs.
//
// It needs its own namespaces: start it with test/bench/run.sh.
//
// # Method
//
// Viewers choose among the videos by Zipf's law. Five sessions on one edge share a wallet, to leave two cores time for
// 100 edges. The watcher's unit cost is scaled to one wallet for each viewer, which overstates it, because the cost of
// each request is scaled too. A pass that no viewer holds is transferred every 5 s. The origin has 32 connections to
// PostgreSQL.
//
// Not simulated: viewers' connections and media, and so no cache fills; distance to the edges and to the provider;
// seats, viewers who fall silent, contract accounts, lost rights, webhooks, health probes and certificate renewals. No
// session gets old enough to be renewed, which needs no request to another node.
//
// The cluster grows from 10 edges with 10,000 sessions to 100 edges, and then to 100,000 sessions. Each step is
// measured for a minute while everybody watches. The first and the last are measured again while viewers come and go,
// as if each stayed for 2 hours (-stay). The differences between these measurements are the unit costs. The run fails
// if a request fails during a measurement, a session is suspended, or rechecks, arrivals or events fall behind. Short
// run: FLAGS="-edges 10 -sessions 10000 -only embedded". A full run takes about 17 minutes and 10 GiB of memory.
//
// The edges' process collects no garbage during a measurement, because a collection of their common heap stalls them
// all for seconds.
package main
