package outbox

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"math"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// eventOf returns the event of a report, without the receipt.
func eventOf(r model.Report, region string) model.Event {
	e := model.Event{Type: r.Type, Time: r.Time.UTC().Round(0), Video: r.Video, Session: r.Session, Wallet: r.Wallet, Region: region}
	if r.Counted != nil {
		e.Key, e.Data = "counted/"+rand.Text(), encode(r.Counted)
		return e
	}
	if r.Receipt == nil {
		// Each edge that knows a session reports its end. Only one event is kept. An unused session may go
		// on at another edge, and end there later, and a viewer may be idle more than once.
		e.Key = string(r.Type) + "/" + string(r.Session)
		if r.Reason == model.Unused || r.Type != model.ViewingEnded {
			e.Key += "/" + rand.Text()
		}
		e.Data = encode(model.ViewingData{Reason: r.Reason, Seconds: math.Round(r.Open.Seconds()), Device: r.Device})
		return e
	}
	of := r.Receipt.Signature
	if of == "" {
		of = string(r.Session) + r.Time.Format(time.RFC3339Nano)
	}
	sum := sha256.Sum256([]byte(of))
	e.Key = hex.EncodeToString(sum[:12])
	e.Data = encode(accessOf(r))
	return e
}

func accessOf(r model.Report) model.AccessData {
	d := model.AccessData{
		Rule: r.Receipt.Rule, Sentence: r.Sentence, ChainID: r.Receipt.ChainID, BlockNumber: r.Receipt.BlockNumber, BlockHash: r.Receipt.BlockHash,
		LogIndex: r.Receipt.LogIndex, TookMS: float64(r.Took.Microseconds()) / 1000, Reason: r.Reason,
		Presence: r.Presence, Pending: r.Pending,
	}
	if r.Type == model.AccessGranted || r.Type == model.AccessRestored {
		d.Until = r.Until.UTC().Truncate(time.Second)
	}
	if t := r.Transfer; t != nil {
		d.Transfer = &model.TokenLoss{Contract: t.Contract, TokenID: t.ID, Burned: t.To.IsZero()}
	}
	if r.Type == model.AccessGranted {
		d.Device = r.Device
	}
	return d
}

// encode encodes data of events, which are always valid JSON.
func encode(v any) json.RawMessage {
	raw, _ := json.Marshal(v)
	return raw
}

// withReceipt adds a receipt to the data of an event.
func withReceipt(e model.Event, receipt json.RawMessage) (model.Event, error) {
	var d model.AccessData
	if err := json.Unmarshal(e.Data, &d); err != nil {
		return e, err
	}
	d.Receipt = receipt
	e.Data = encode(d)
	return e, nil
}
