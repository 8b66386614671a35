package model

import "strings"

// Site is the origin of a website whose pages may show videos, as browsers write it, such as
// https://blog.example.org. internal/net/site reads one.
type Site string

// Host returns the site's host, with its port unless that is the default, as sign-in messages name
// it.
func (s Site) Host() string {
	_, host, _ := strings.Cut(string(s), "://")
	return host
}

// AllVideos stands for every video in the catalog's feed. It is no valid id.
const AllVideos VideoID = "*"
