// Package gatebuilder helps creators build a gate without writing JSON. It finds a contract by its address, its
// marketplace page or its name, and describes in words whom a gate admits.
//
// It fetches nothing from the web: links are only parsed, and a watcher reads the chain. Names come from arbitrary
// contracts, so they are displayed but never trusted.
package gatebuilder
