package gate

import "encoding/json"

// defaultSeats is the seats_per_token of a new gate on a managed pass: enough for a household.
const defaultSeats = "3"

// WithDefaultSeats adds them to a gate that has passed Parse, unless that says how many it wants.
func WithDefaultSeats(raw json.RawMessage) json.RawMessage {
	var members map[string]json.RawMessage
	if json.Unmarshal(raw, &members) != nil || members["seats_per_token"] != nil {
		return raw
	}

	members["seats_per_token"] = json.RawMessage(defaultSeats)
	seated, _ := json.Marshal(members) // it has just been read
	return seated
}
