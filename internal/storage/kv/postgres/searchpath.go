package postgres

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// noSchema is PostgreSQL's code for a search_path without a schema that the user may use.
const noSchema = "3F000"

// firstSchema describes the first usable schema of the search_path: its quoted name, whether it has the tables, and
// whether the user may create them.
const firstSchema = `SELECT quote_ident(current_schema()),
	EXISTS (SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'streamgate_rows'),
	has_schema_privilege(current_schema(), 'CREATE');`

// ownSchemas lists the schemas in which the user owns the tables.
const ownSchemas = `SELECT quote_ident(schemaname) FROM pg_tables WHERE tablename = 'streamgate_rows' AND tableowner = current_user`

// findSchema returns the quoted name of the schema that has the tables or will get them, empty if there is none.
//
// The default search_path comes first: that of the connection string, the role or the database. The session's own can
// be the operator's choice, as with PgBouncer's connect_query, but also what another client of a pooler left behind.
// pg_dump and pg_restore leave an empty one.
func findSchema(ctx context.Context, c *pgconn.PgConn) (string, error) {
	results, err := c.Exec(ctx, firstSchema+`SET LOCAL search_path TO DEFAULT;`+firstSchema+ownSchemas).ReadAll()
	if err != nil {
		return "", err
	}
	type candidate struct {
		name              string
		tables, mayCreate bool
	}
	read := func(r *pgconn.Result) candidate {
		row := r.Rows[0]
		return candidate{string(row[0]), string(row[1]) == "t", string(row[2]) == "t"}
	}
	session, byDefault, own := read(results[0]), read(results[2]), results[3].Rows
	switch {
	case byDefault.tables:
		return byDefault.name, nil
	case session.tables:
		return session.name, nil
	case session.name == "" && byDefault.name != "" && len(own) == 1: // a dump has erased the operator's choice
		return string(own[0][0]), nil
	case !byDefault.mayCreate && session.mayCreate:
		return session.name, nil
	}
	return byDefault.name, nil
}

// locate finds the schema of the tables, unless it is known.
func (e *Engine) locate(ctx context.Context, c *pgxpool.Conn) error {
	if e.schema.Load() != nil {
		return nil
	}
	name, err := findSchema(ctx, c.Conn().PgConn())
	if err != nil {
		return err
	}
	if name == "" {
		return &pgconn.PgError{Severity: "ERROR", Code: noSchema, Message: "no schema to create the tables in"}
	}
	e.schema.CompareAndSwap(nil, &name)
	return nil
}

// qualify replaces {schema} in a query. The schema is known once acquire or createTables has succeeded.
func (e *Engine) qualify(query string) string {
	return strings.ReplaceAll(query, "{schema}", *e.schema.Load())
}
