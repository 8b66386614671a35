package encoder

import (
	"net/url"
	"slices"
	"strings"
)

// maxKeys limits the look-ups that one connection can cause.
const maxKeys = 4

// Address is what an encoder has asked to publish to.
type Address struct {
	// Keys are the parts of the address that may be a stream key, the likeliest first. People paste the key into the
	// field for the server, and the whole address into either field.
	Keys []string
	// BandwidthTest is true if the encoder only measures its connection.
	BandwidthTest bool
}

// parseAddress reads the path of the server's address, which RTMP calls the app, and the name of the stream.
func parseAddress(app, name string) Address {
	var a Address
	for _, field := range []string{name, app} {
		path, query, _ := strings.Cut(strings.TrimSpace(field), "?")
		for _, part := range slices.Backward(strings.Split(path, "/")) {
			part = strings.TrimSpace(part)
			if strings.Contains(part, "_") && len(a.Keys) < maxKeys { // every stream key has an underscore
				a.Keys = append(a.Keys, part)
			}
		}
		a.BandwidthTest = a.BandwidthTest || asksForTest(query)
	}
	return a
}

// asksForTest recognises ?bandwidthtest=true, and the bare ?bandwidthtest of OBS's setup wizard.
func asksForTest(query string) bool {
	values, _ := url.ParseQuery(strings.ToLower(query)) // it returns the pairs that it could read
	value := values.Get("bandwidthtest")
	return values.Has("bandwidthtest") && value != "false" && value != "0"
}
