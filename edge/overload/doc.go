// Package overload measures how much of an edge's capacity is used, admits new viewers in order, limits how many
// wait for a start, and limits requests by client address while the edge is near capacity.
package overload
