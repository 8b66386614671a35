// Package postgres stores the rows of a kv.DB in PostgreSQL. No other package imports its client.
//
// All rows are in one table, ordered by their keys. One node at a time is the leader: it holds the
// lease, and each transaction checks that, so a node that lost the lease cannot write any more.
// Others wait in Lead.
//
// Nothing outlives a transaction on the server: no setting, lock or prepared statement. So a pooler
// such as PgBouncer may give each transaction another connection. Other clients do leave settings
// on such connections, so queries name the schema and do not depend on the search_path.
//
// # When the database is unreachable
//
// Once its lease has expired by its monotonic clock, a leader fails calls at once. It steps down only when gossip shows
// that another node has newly taken the role; origins that were there while it led have their own databases.
//
// Usually PostgreSQL itself is down and nobody can lead. A leader that stays resumes within a second, without
// restarting its transcoding. Gossip suffices, because writes are fenced.
//
// The lease has its own connection, so slow transactions cannot starve it. After a failure or a read-only error, all
// connections are replaced, since they may lead to a former primary.
//
// These alternatives were rejected. Serving content keys from memory: each must be audited first.
//
// # A pooler's schema
//
// A schema that a pooler sets, as with connect_query, is only a fallback: it is used if it alone has the tables, or if
// the user cannot create them in the default schema.
package postgres
