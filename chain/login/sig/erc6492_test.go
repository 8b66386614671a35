package sig_test

import (
	"bytes"
	"encoding/binary"
	"testing"

	"github.com/ethereum/go-ethereum/accounts/abi"
	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

var suffix = bytes.Repeat([]byte{0x64, 0x92}, 16)

// parts is the ABI type (address, bytes, bytes) of go-ethereum.
func parts(t testing.TB) abi.Arguments {
	t.Helper()
	var out abi.Arguments
	for _, name := range []string{"address", "bytes", "bytes"} {
		kind, err := abi.NewType(name, "", nil)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, abi.Argument{Type: kind})
	}
	return out
}

func wrap(t testing.TB, factory model.Address, deployment, signature []byte) []byte {
	t.Helper()
	b, err := parts(t).Pack(common.Address(factory), deployment, signature)
	if err != nil {
		t.Fatal(err)
	}
	return append(b, suffix...)
}

func TestUnwrapRoundTrip(t *testing.T) {
	for _, n := range []int{0, 1, 31, 32, 33, 65, 3000} {
		deployment, signature := bytes.Repeat([]byte{1}, n), bytes.Repeat([]byte{2}, n+5)
		w, wrapped, err := sig.Unwrap(wrap(t, model.Address{7}, deployment, signature))
		if err != nil || !wrapped || w.Factory != (model.Address{7}) || !bytes.Equal(w.Deployment, deployment) || !bytes.Equal(w.Signature, signature) {
			t.Errorf("%d bytes: %+v, %t, %v", n, w, wrapped, err)
		}
	}
	if _, wrapped, err := sig.Unwrap(make([]byte, 65)); wrapped || err != nil {
		t.Errorf("a plain signature: %t, %v", wrapped, err)
	}
}

func TestUnwrapRefusesMalformedWrappers(t *testing.T) {
	good := wrap(t, model.Address{7}, []byte("deploy"), []byte("signature"))
	change := func(at int, b byte) []byte { return with(good, func(g []byte) { g[at] = b }) }
	for name, s := range map[string][]byte{
		"only the suffix":       suffix,
		"cut":                   append(good[:64:64], suffix...),
		"no factory":            wrap(t, model.Address{}, []byte("deploy"), nil),
		"address of 21 bytes":   change(11, 1),
		"offset beyond the end": change(62, 0xff),
		"offset of 256 bits":    change(32, 1),
		"length beyond the end": change(3*32+30, 0xff),
		"length of 256 bits":    change(3*32, 1),
		"length into the magic": change(5*32+31, 64),
	} {
		if _, wrapped, err := sig.Unwrap(s); !wrapped || fault.KindOf(err) != fault.Unauthorized {
			t.Errorf("%s: %t, %v", name, wrapped, err)
		}
		if _, err := sig.ValidatorCall(model.Voucher{Chain: 1, Signature: s}); fault.KindOf(err) != fault.Unauthorized {
			t.Errorf("%s: ValidatorCall: %v", name, err)
		}
	}
}

// Unwrap must agree with go-ethereum's ABI decoder.
func FuzzUnwrap(f *testing.F) {
	f.Add(wrap(f, model.Address{7}, []byte("deploy"), []byte("signature")))
	f.Add(append(make([]byte, 96), suffix...))
	f.Add(suffix)
	overlap := make([]byte, 128)
	overlap[31], overlap[63], overlap[95] = 1, 96, 96
	f.Add(append(overlap, suffix...))
	args := parts(f)
	f.Fuzz(func(t *testing.T, s []byte) {
		w, wrapped, err := sig.Unwrap(s)
		if !wrapped || err != nil {
			return
		}
		got, err := args.Unpack(s[:len(s)-len(suffix)])
		if err != nil {
			t.Fatalf("decoded %x as %+v, go-ethereum says %v", s, w, err)
		}
		if got[0].(common.Address) != common.Address(w.Factory) || !bytes.Equal(got[1].([]byte), w.Deployment) || !bytes.Equal(got[2].([]byte), w.Signature) {
			t.Fatalf("decoded %x as %+v, go-ethereum as %v", s, w, got)
		}
	})
}

func TestValidatorCallMatchesTheABI(t *testing.T) {
	v := model.Voucher{Chain: 1, Wallet: model.Address{1}, Hash: model.Hash{2}, Signature: []byte("signature of no word's length")}
	code := common.FromHex(bindings.ValidatorMetaData.Bin)
	want := bindings.NewValidator().PackConstructor(common.Address(v.Wallet), v.Hash, v.Signature, common.Address{}, nil)
	if got, err := sig.ValidatorCall(v); err != nil || !bytes.Equal(got, append(code, want...)) {
		t.Errorf("%x, %v", got, err)
	}
	inner := v.Signature
	v.Signature = wrap(t, model.Address{7}, []byte("deploy"), inner)
	want = bindings.NewValidator().PackConstructor(common.Address(v.Wallet), v.Hash, inner, common.Address{7}, []byte("deploy"))
	if got, err := sig.ValidatorCall(v); err != nil || !bytes.Equal(got, append(code, want...)) {
		t.Errorf("wrapped: %x, %v", got, err)
	}
}

func TestDecodeResult(t *testing.T) {
	for _, want := range []sig.Result{sig.Invalid, sig.Valid, sig.NoCode} {
		if got, gas, err := sig.DecodeResult(binary.BigEndian.AppendUint32([]byte{byte(want)}, 40_000)); err != nil || got != want || gas != 40_000 {
			t.Errorf("%d, %d, %v, want %d", got, gas, err, want)
		}
	}
	for _, b := range [][]byte{nil, {1}, {3, 0, 0, 0, 0}, make([]byte, 32)} {
		if got, _, err := sig.DecodeResult(b); got != sig.Invalid || fault.KindOf(err) != fault.Unavailable {
			t.Errorf("%x: %d, %v", b, got, err)
		}
	}
}

// An account that signed on chain has an empty signature. Its voucher carries a wrapper, which
// checks the empty signature.
func TestForVoucherWrapsAnEmptySignature(t *testing.T) {
	account := model.Address{7, 19: 8}
	carried := sig.ForVoucher(account, nil)
	if want := wrap(t, account, nil, nil); !bytes.Equal(carried, want) {
		t.Fatalf("wrapped as %x, want %x", carried, want)
	}
	v := model.Voucher{Chain: 1, Wallet: account, Hash: model.Hash{2}, Signature: carried}
	want := append(common.FromHex(bindings.ValidatorMetaData.Bin),
		bindings.NewValidator().PackConstructor(common.Address(account), v.Hash, nil, common.Address(account), nil)...)
	if got, err := sig.ValidatorCall(v); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%x, %v", got, err)
	}
	if s := []byte("as it is"); !bytes.Equal(sig.ForVoucher(account, s), s) {
		t.Error("a signature that is not empty was changed")
	}
}
