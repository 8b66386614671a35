package passes

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

// storedChange is a change in data format 4, which has flags for its phase.
type storedChange struct {
	Seq         int          `json:"seq"`
	Kind        string       `json:"kind"`
	State       State        `json:"state"`
	Detail      string       `json:"detail,omitempty"`
	Transaction string       `json:"transaction,omitempty"`
	FinishedAt  time.Time    `json:"finished_at,omitzero"`
	Expires     time.Time    `json:"expires_at,omitzero"`
	From        model.Wallet `json:"from,omitzero"`
	To          model.Wallet `json:"to,omitzero"` // the recipient; with Burnt and Kept, that is change.Owed
	Passkey     passkey.Key  `json:"passkey,omitzero"`
	Begun       bool         `json:"begun,omitempty"`
	Burnt       bool         `json:"burnt,omitempty"`
	Kept        bool         `json:"kept,omitempty"`

	// Release 0.4 stored none of the rest.
	AskedAt time.Time `json:"asked_at,omitzero"`
	ByList  bool      `json:"by_list,omitempty"`
	ByTeam  bool      `json:"by_team,omitempty"`
	// These are only set if a burn has taken the wrong wallet's pass.
	AskedTo model.Wallet `json:"asked_to,omitzero"`
	Owed    model.Wallet `json:"owed,omitzero"`
	Round   int          `json:"round,omitempty"`
	Holder  model.Wallet `json:"holder,omitzero"`
}

// MarshalJSON implements json.Marshaler.
func (ch change) MarshalJSON() ([]byte, error) {
	out := storedChange{Seq: ch.Seq, Kind: ch.Kind, State: ch.State, Detail: ch.Detail, Transaction: ch.Transaction,
		FinishedAt: ch.FinishedAt, Expires: ch.Expires, From: ch.From, To: ch.recipient(), Passkey: ch.Passkey,
		Begun: ch.Phase != checking, Burnt: ch.Phase == minting, Kept: ch.Kept,
		AskedAt: ch.AskedAt, ByList: ch.ByList, ByTeam: ch.ByTeam, Owed: ch.Owed, Round: ch.Round, Holder: ch.Holder}
	if !ch.Owed.IsZero() {
		out.Kept, out.AskedTo = true, ch.To
	}
	return json.Marshal(out)
}

// UnmarshalJSON implements json.Unmarshaler.
func (ch *change) UnmarshalJSON(raw []byte) error {
	var in storedChange
	if err := json.Unmarshal(raw, &in); err != nil {
		return err
	}
	*ch = change{Seq: in.Seq, Kind: in.Kind, State: in.State, Detail: in.Detail, Transaction: in.Transaction,
		AskedAt: in.AskedAt, FinishedAt: in.FinishedAt, Expires: in.Expires, From: in.From, Passkey: in.Passkey,
		Kept: in.Kept && !in.State.open(), Owed: in.Owed, Round: in.Round, Holder: in.Holder, ByList: in.ByList, ByTeam: in.ByTeam}
	switch {
	case in.Burnt:
		ch.Phase = minting
	case in.Begun:
		ch.Phase = burning
	}
	if in.Burnt && in.Kept && in.Owed.IsZero() {
		ch.Owed = in.To
	}
	switch {
	case in.Kind != move:
	case ch.Owed.IsZero():
		ch.To = in.To
	default:
		// Release 0.4 forgets where such a move led. Should a reorg undo the transfer, the pass stays where it was.
		ch.To = cmp.Or(in.AskedTo, in.From)
	}
	return nil
}
