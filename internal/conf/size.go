package conf

import (
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"strconv"
	"strings"
)

// sizeText is a number and what follows it. Helm writes large numbers with an exponent.
var sizeText = regexp.MustCompile(`^((?:\d{1,20}(?:\.\d{1,20})?|\.\d{1,20})(?:[eE]\+?\d{1,2})?)[\s\p{Zs}]*([A-Za-z/]*)$`)

// sizePrefixes are the first letters of the units, from 1000 or 1024 upwards.
const sizePrefixes = "KMGTP"

// ParseSize returns the bytes of a size such as 512MiB, "512 MiB", 1.5GB, 10Gi or 1024. It rejects units that
// programs disagree on (512M, 1Gb). An error says what to write.
func ParseSize(text string) (int64, error) { return parseSize(text, false) }

// parseSize is ParseSize. A rate is in bytes a second, and may also be written as 16MiB/s, 1Gbit/s or 1Gbps.
func parseSize(text string, rate bool) (int64, error) {
	unreadable := errors.New("want a size, such as 512MiB or 1.5GB")
	if rate {
		unreadable = errors.New("want a rate, such as 16MiB/s or 1Gbit/s")
	}
	m := sizeText.FindStringSubmatch(strings.TrimSpace(text))
	if m == nil {
		if strings.Contains(text, ",") {
			return 0, fmt.Errorf("%w, without commas", unreadable)
		}
		return 0, unreadable
	}
	number, unit := m[1], m[2]
	if rate {
		unit = strings.TrimSuffix(strings.NewReplacer("bps", "bit", "Bps", "B").Replace(unit), "/s")
	}
	prefix, power := "", int64(0)
	if unit != "" {
		if i := strings.Index(sizePrefixes, strings.ToUpper(unit[:1])); i >= 0 {
			prefix, power = sizePrefixes[i:i+1], int64(i+1)
		}
	}
	base, perByte := int64(1000), int64(1)
	switch rest := strings.ToLower(unit[len(prefix):]); {
	case prefix != "" && unit == prefix+"b":
		return 0, fmt.Errorf("want %s%sB for bytes: %s can also mean bits", number, prefix, unit)
	case prefix != "" && rest == "":
		return 0, fmt.Errorf("want %[1]s%[2]siB (powers of 1024) or %[1]s%[2]sB (powers of 1000): %[3]s can mean either", number, prefix, unit)
	case prefix != "" && (rest == "i" || rest == "ib"):
		base = 1024
	case rate && rest == "bit":
		perByte = 8
	case rest != "" && rest != "b" && rest != "bytes":
		return 0, unreadable
	}
	n, _ := new(big.Rat).SetString(number) // sizeText has checked it
	if prefix == "" && !n.IsInt() {
		return 0, unreadable
	}
	n.Mul(n, new(big.Rat).SetFrac(new(big.Int).Exp(big.NewInt(base), big.NewInt(power), nil), big.NewInt(perByte)))
	whole := new(big.Int).Quo(n.Num(), n.Denom())
	if !whole.IsInt64() {
		return 0, errors.New("want less than 8192PiB")
	}
	return whole.Int64(), nil
}

// FormatSize writes a number of bytes for people, with at most one decimal: "400 MiB", "1.5 GiB". It rounds down,
// so that a size below a limit never looks like the limit.
func FormatSize(bytes int64) string {
	value, unit := float64(bytes), "bytes"
	for i := 0; value >= 1024 && i < len(sizePrefixes); i++ {
		value, unit = value/1024, sizePrefixes[i:i+1]+"iB"
	}
	return strconv.FormatFloat(float64(int64(value*10))/10, 'f', -1, 64) + " " + unit
}

// Size is a number of bytes as the value of a flag.
type Size int64

// Set implements pflag.Value.
func (s *Size) Set(text string) error {
	n, err := strconv.ParseInt(text, 0, 64)
	if err != nil {
		n, err = ParseSize(text)
	}
	*s = Size(n)
	return err
}

// String implements pflag.Value.
func (s *Size) String() string { return strconv.FormatInt(int64(*s), 10) }

// Type implements pflag.Value.
func (*Size) Type() string { return "size" }
