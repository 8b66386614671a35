package api_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestAThousandBuyersBehindOneAddressClaimAtOnce(t *testing.T) {
	tier.Slow(t)
	const buyers = 1000
	w := open(t, cluster{})
	phones, claims := make([]*http.Client, buyers), make([]string, buyers)
	for i := range phones {
		claims[i] = w.link(fmt.Sprintf(`{"order_id":"%d"}`, i)).claimWith(ada)
		phones[i] = w.newClient(true)
		resp, err := phones[i].Get(w.url + "/healthz") // its connection stays open
		if err != nil {
			t.Fatalf("buyer %d: %v", i+1, err)
		}
		resp.Body.Close()
	}
	var all sync.WaitGroup
	for i, phone := range phones {
		all.Go(func() { // this origin mints nothing, so each request is held
			resp, err := phone.Post(w.url+"/v1/claims", "application/json", strings.NewReader(claims[i]))
			if err != nil {
				t.Errorf("buyer %d: %v", i+1, err)
				return
			}
			defer resp.Body.Close()
			if resp.StatusCode != http.StatusOK {
				t.Errorf("buyer %d: %s", i+1, resp.Status)
			}
		})
	}
	all.Wait()
}
