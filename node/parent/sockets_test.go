package parent

import (
	"os"
	"testing"
)

func TestSocketsThatTheNodeLeavesAreClosed(t *testing.T) {
	held, files := sockets{}, map[string]*os.File{}
	for _, name := range []string{"kept", "moved", "unused"} {
		f, err := os.Open(os.DevNull)
		if err != nil {
			t.Fatal(err)
		}
		files[name] = f
		held.keep(name, ":443", f)
	}
	held.forgetUse()
	if held.take("kept", ":443") != files["kept"] || held.take("moved", ":8443") != nil {
		t.Error("a socket must be handed on for its own address only")
	}
	held["kept"].used = true
	held.dropUnused()
	for name, f := range files {
		if open := f.Close() == nil; open != (name == "kept") {
			t.Errorf("%s: open is %t", name, open)
		}
	}
}
