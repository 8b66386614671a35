package chains_test

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"testing"

	"github.com/streamgate/streamgate/chain/chains"
)

func TestErrorsNameNoKeyOfAProvider(t *testing.T) {
	for _, address := range []string{
		"https://rpc.example/v2/k3y-0f-0urs",
		"https://rpc.example/k3y-0f-0urs/eth/",
		"https://rpc.example/?network=eth&dkey=k3y-0f-0urs",
		"https://me:k3y-0f-0urs@rpc.example",
	} {
		p := chains.Provider{HTTP: address}
		for want, err := range map[string]error{
			"Post: EOF":                &url.Error{Op: "Post", URL: address, Err: io.EOF},
			"unknown eth key …: EOF":   fmt.Errorf("unknown eth key k3y-0f-0urs: %w", io.EOF),
			"rpc.example is down: EOF": fmt.Errorf("rpc.example is down: %w", io.EOF),
		} {
			if got := p.HideSecrets(err); got.Error() != want || !errors.Is(got, io.EOF) {
				t.Errorf("%s: %q, want %q with its cause", address, got, want)
			}
		}
	}
}
