package model_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

func TestPackedClosingsKeepALoginsWalletAndNeverEndEarlier(t *testing.T) {
	second := time.Unix(1_800_000_000, 0)
	login := model.Closing{ID: "0123456789", Wallet: model.Wallet{1, 2}, Until: second}
	session := model.Closing{ID: string(model.NewSessionID("")), Wallet: model.Wallet{3}, Until: second.Add(time.Millisecond)}

	var got []model.Closing
	err := model.PackedClosings{}.Append(login).Append(session).Each(func(c model.Closing) { got = append(got, c) })
	want := []model.Closing{login, {ID: session.ID, Until: second.Add(time.Second)}}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}

func FuzzPackedClosings(f *testing.F) {
	f.Add([]byte(model.PackedClosings{}.Append(model.Closing{ID: "0123456789", Until: time.Now()})))
	f.Add([]byte{255, 1})
	f.Fuzz(func(t *testing.T, raw []byte) {
		var again model.PackedClosings
		err := model.PackedClosings(raw).Each(func(c model.Closing) { again = again.Append(c) })
		if err == nil && !bytes.Equal(again, raw) {
			t.Errorf("%x is packed again as %x", raw, again)
		}
	})
}
