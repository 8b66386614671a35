package paystatus

// Code names a warning. Codes are public and stable.
type Code string

// The codes of warnings.
const (
	AccountEmpty   Code = "account-empty"
	AccountLow     Code = "account-low"
	BalanceUnknown Code = "balance-unknown"
	BudgetUsedUp   Code = "budget-used-up"
	BudgetLow      Code = "budget-low"
	BurnWaits      Code = "burn-waits"
	BuyerWaits     Code = "buyer-waits"
	StepWaits      Code = "step-waits"
	TooManyLinks   Code = "too-many-links"
)

// Warning is trouble with payments, present or near.
type Warning struct {
	Code   Code   `json:"code"`
	Urgent bool   `json:"urgent"` // viewers are affected now
	Says   string `json:"detail"` // what is wrong, and what it means for buyers
	Fix    string `json:"remedy"` // what the operator should do
}
