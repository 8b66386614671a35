package mailbox

import (
	"encoding/json"
	"html/template"
	"net"
	"net/http"
	"slices"
	"strings"
)

// shownMessages is how many the page has.
const shownMessages = 100

const pageText = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>The demo’s mailbox</title>
<link rel="icon" href="data:,">
<style>
  body { max-width: 48rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
  article { margin-top: 2rem; border-top: 1px solid; }
  .text { white-space: pre-wrap; }
</style>
<main>
<h1>The demo’s mailbox</h1>
<p>Every email that the demo sends arrives here, whatever its address is, and goes nowhere else. <a href="/">Check for new ones</a></p>
{{range .}}<article>
<h2 dir="auto">{{.Subject}}</h2>
<p>To {{range .To}}{{.}}{{end}}, from {{.From}}, at {{.Time.Format "15:04:05"}}</p>
<div class="text">{{range lines .Text}}{{if isLink .}}<a href="{{.}}">{{.}}</a>{{else}}{{.}}{{end}}
{{end}}</div>
</article>
{{else}}<p>Nothing has arrived yet. In the studio, open a pass, and send a claim link by email.</p>{{end}}
</main>
`

// Handler serves the newest messages as a page, and all of them at /messages as JSON. They hold secret links, so it
// only answers requests for a loopback name: another site cannot read them by pointing its own name here.
func (m *Mailbox) Handler() http.Handler {
	page := template.Must(template.New("").Funcs(template.FuncMap{
		"lines":  func(text string) []string { return strings.Split(text, "\n") },
		"isLink": func(line string) bool { return strings.HasPrefix(line, "https://") && !strings.Contains(line, " ") },
	}).Parse(pageText))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if host, _, _ := net.SplitHostPort(r.Host); host != "localhost" && host != "127.0.0.1" {
			http.Error(w, "open this page at localhost", http.StatusForbidden)
			return
		}
		all := append([]Message{}, m.Messages()...)
		slices.Reverse(all)
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'")
		if r.URL.Path == "/messages" {
			w.Header().Set("Content-Type", "application/json")
			_ = json.NewEncoder(w).Encode(all) // fails only if the client has left
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_ = page.Execute(w, all[:min(len(all), shownMessages)])
	})
}
