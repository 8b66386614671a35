package provider

import (
	"testing"

	"github.com/streamgate/streamgate/chain/rpc"
)

func TestQuorumAnnouncesOnlyLogsThatBothProvidersSent(t *testing.T) {
	var a logAgreement
	one, two, forged := rpc.Log{Index: 1}, rpc.Log{Index: 2}, rpc.Log{Index: 2, Data: []byte{1}}
	if got := a.add(0, []rpc.Log{one, one, two}); len(got) != 0 {
		t.Errorf("one provider announced %v", got)
	}
	if got := a.add(1, []rpc.Log{one, forged}); len(got) != 1 || got[0].Index != 1 {
		t.Errorf("agreed on %v, want log 1", got)
	}
}
