package rest

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Optional is a field that may be left out. Null sets it to its zero value, as in a JSON merge patch
// (RFC 7396).
type Optional[T any] struct {
	Given bool
	Value T
}

// Pointer returns nil if the field was left out.
func (o Optional[T]) Pointer() *T {
	if !o.Given {
		return nil
	}
	return &o.Value
}

// UnmarshalJSONFrom is called only if the field is there. It reads from the body's decoder, so errors name the field.
func (o *Optional[T]) UnmarshalJSONFrom(dec *jsontext.Decoder) error {
	o.Given = true
	return json.UnmarshalDecode(dec, &o.Value, json.RejectUnknownMembers(true))
}

// Warning tells a creator about a problem that did not stop the request.
type Warning struct {
	Field  string `json:"field"` // JSON pointer into the body
	Detail string `json:"detail"`
}

// Below puts a prefix before the JSON pointer of a fault in a part of the request body.
func Below(prefix string, err error) error {
	if err == nil {
		return nil
	}
	return &fault.Error{Op: "origin/rest" + prefix, Kind: fault.KindOf(err), Field: prefix + fault.FieldOf(err), Err: err}
}

// maxWallets is the limit of wallets in one request.
const maxWallets = 1_000

// WalletOf reads a wallet address from the path, a parameter or the body.
func WalletOf(field, s string) (model.Wallet, error) {
	w, err := evm.ParseAddress(s)
	if err != nil {
		return w, fault.At("origin/rest.WalletOf", fault.Invalid, field, "%s", fault.Detail(err))
	}
	return w, nil
}

// WalletsOf reads the wallets of a request body.
func WalletsOf(list []string) (out []model.Wallet, err error) {
	if n := len(list); n == 0 || n > maxWallets {
		return nil, fault.At("origin/rest.WalletsOf", fault.Invalid, "/wallets", "%d wallets, want 1 to %d", n, maxWallets)
	}
	out = make([]model.Wallet, len(list))
	for i, s := range list {
		if out[i], err = WalletOf("/wallets/"+strconv.Itoa(i), s); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// OptionalWallet is WalletOf, but returns zero for an empty text.
func OptionalWallet(field, text string) (model.Wallet, error) {
	if text == "" {
		return model.Wallet{}, nil
	}
	return WalletOf(field, evm.Tidy(text))
}
