package api

import "github.com/streamgate/streamgate/origin/rest"

// Routes is the table of all routes, for tests that call each of them.
func Routes() []rest.Route { return new(Server).routes() }
