package devchain

import (
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"
)

func TestProviderDelaysPacketsTogetherAndCanFail(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p provider
		p.SetProviderDelay(300)
		client, from := net.Pipe()
		to, chain := net.Pipe()
		go p.forward(to, from)

		began := time.Now()
		_, _ = io.WriteString(client, "a")
		_, _ = io.WriteString(client, "b")
		synctest.Wait()
		p.SetProviderDown(true)
		_, _ = io.WriteString(client, "c")

		got, err := io.ReadAll(chain)
		if took := time.Since(began); err != nil || string(got) != "ab" || took != 150*time.Millisecond {
			t.Errorf("%q after %v, %v", got, took, err)
		}
	})
}
