package kit

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"

	"github.com/streamgate/streamgate/internal/client"
)

// Call makes one request. in and out may be nil.
func (a *API) Call(ctx context.Context, method, path string, in, out any) error {
	return a.With(func(c *client.Client) error { return c.Call(ctx, method, path, in, out) })
}

// Print prints a result with --json, and otherwise the line about it.
func (a *API) Print(result, line any) error {
	if a.JSON {
		return PrintJSON(a.Out, result)
	}
	_, err := fmt.Fprintln(a.Out, Printable(fmt.Sprint(line)))
	return err
}

// Show makes one request. With --json it prints the whole answer, and otherwise describe prints what people need of it.
func Show[T any](ctx context.Context, api *API, method, path string, in any, describe func(T) error) error {
	var raw json.RawMessage
	if err := api.Call(ctx, method, path, in, &raw); err != nil {
		return err
	}
	if api.JSON {
		return PrintJSON(api.Out, raw)
	}

	var answer T
	if err := json.Unmarshal(raw, &answer); err != nil {
		return err
	}
	return describe(answer)
}

// CallAndPrint makes a call without a body and prints the answer, if there is one, as JSON.
func (a *API) CallAndPrint(ctx context.Context, method, path string) error {
	var answer any
	if err := a.Call(ctx, method, path, nil, &answer); err != nil || answer == nil {
		return err
	}
	return PrintJSON(a.Out, answer)
}

// ExportCSV fetches a table, and writes it to the file out, or prints it.
func ExportCSV(ctx context.Context, api *API, path, out string) error {
	return api.With(func(c *client.Client) error {
		body, err := c.Stream(ctx, path)
		if err != nil {
			return err
		}
		defer body.Close()
		csv, err := io.ReadAll(body) // all of it, so that no file has half a table
		if err != nil {
			return err
		}
		if out == "" {
			_, err = api.Out.Write(csv)
			return err
		}
		if err := os.WriteFile(out, csv, 0o600); err != nil {
			return err
		}
		return api.Print(map[string]string{"file": out}, out)
	})
}
