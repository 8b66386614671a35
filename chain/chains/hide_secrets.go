package chains

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
)

// minSecret is the length from which a part of a provider's URL counts as a secret. Shorter ones are words such as
// "v2" and "eth".
const minSecret = 6

// HideSecrets removes the provider's API key from the text of an error. net/http puts the URL into its errors, and
// some providers quote the key or the path when they refuse a request. errors.As still finds the causes.
func (p Provider) HideSecrets(err error) error {
	if err == nil {
		return nil
	}
	if request, ok := errors.AsType[*url.Error](err); ok {
		err = fmt.Errorf("%s: %w", request.Op, request.Err)
	}
	text := err.Error()
	for _, secret := range append(secretsOf(p.HTTP), secretsOf(p.WS)...) {
		text = strings.ReplaceAll(text, secret, "…")
	}
	if text == err.Error() {
		return err
	}
	return hiddenError{text, err}
}

// secretsOf lists the parts of a URL in which providers put keys: the user, the path and the query.
func secretsOf(address string) (secrets []string) {
	u, err := url.Parse(address)
	if err != nil {
		return []string{address}
	}
	password, _ := u.User.Password()
	parts := []string{u.User.Username(), password, u.RawQuery}
	parts = append(parts, strings.Split(u.Path+"/"+u.EscapedPath(), "/")...)
	for _, values := range u.Query() {
		parts = append(parts, values...)
	}
	for _, part := range parts {
		if len(part) >= minSecret {
			secrets = append(secrets, part)
		}
	}
	return secrets
}

// hiddenError is an error with another text.
type hiddenError struct {
	text  string
	cause error
}

// Error implements error.
func (e hiddenError) Error() string { return e.text }

// Unwrap returns the cause.
func (e hiddenError) Unwrap() error { return e.cause }
