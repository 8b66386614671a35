package fetch

import "net/http"

// UseTransport replaces the network.
func (f *Fetcher) UseTransport(t http.RoundTripper) { f.client.transport = t }

// FileName is fileName.
var FileName = fileName
