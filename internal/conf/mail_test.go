package conf

import (
	"strings"
	"testing"
)

func TestMailServerIsReadAsProvidersWriteIt(t *testing.T) {
	for text, want := range map[string]MailServer{
		"smtp://me@yard.example@smtp.example":       {Host: "smtp.example", Port: 587, User: "me@yard.example"},
		"SMTPS://me%40yard.example@smtp.example/":   {Host: "smtp.example", Port: 465, User: "me@yard.example", ImplicitTLS: true},
		"smtp://[::1]:25":                           {Host: "::1", Port: 25},
		"smtp.example:587":                          {},
		"smtp://me@smtp.example:465":                {},
		"smtp://me@smtp.example:70000":              {},
		"smtp://me:hunter2@smtp.example":            {},
		"smtp://me:hunter2/%@smtp.example":          {},
		"smtp://me@smtp.example?password=hunter2&x": {},
	} {
		got, err := Mail{Server: text}.ParseServer()
		if got != want || (err == nil) != (want != MailServer{}) || (err != nil && strings.Contains(err.Error(), "hunter2")) {
			t.Errorf("%s: %+v, %v", text, got, err)
		}
	}
}
