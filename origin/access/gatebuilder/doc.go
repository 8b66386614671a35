// Package gatebuilder helps people who build a gate without JSON. It finds the contract that they mean, by its
// address, its page at a marketplace or its name, and says in words whom a gate lets in.
//
// Nothing here is fetched from the web: links are only parsed, and a watcher reads the chain. Names come
// from contracts that anybody may have written, so they are shown and never trusted.
package gatebuilder
