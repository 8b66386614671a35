package model_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestSessionIDNamesItsFileAndItsLogin(t *testing.T) {
	login := model.LoginIDOf([]byte("login"))
	for number, want := range map[int]int{0: 0, 1: 1, 36: 36, 46_655: 46_655, 46_656: 0} {
		if id := model.NewSessionID(login).ForFile(number); id.File() != want || id.Login() != login {
			t.Errorf("file %d: %q has file %d and login %q", number, id, id.File(), id.Login())
		}
	}
}
