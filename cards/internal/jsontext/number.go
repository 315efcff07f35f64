package jsontext

import (
	"bytes"
	"strconv"
	"strings"
)

// Int returns the exact value of a JSON number that is an integer in any
// spelling: 1.0, 1e0 and 10e-1 are 1, and -0 is 0. ok is false for fractions
// and on overflow.
func Int(number []byte) (n int, ok bool) {
	if len(number) == 1 && number[0]-'0' < 10 {
		return int(number[0] - '0'), true
	}
	n, err := strconv.Atoi(string(number))
	if err == nil {
		return n, true
	}
	number, power, _ := bytes.Cut(bytes.ToLower(number), []byte{'e'})
	whole, fraction, _ := strings.Cut(string(number), ".")
	whole, negative := strings.CutPrefix(whole, "-")
	zeros, _ := strconv.Atoi(string(power)) // 0 if absent; clamped on overflow
	zeros = min(max(zeros, -1<<30), 1<<30) - len(fraction)
	digits := strings.TrimLeft(whole+fraction, "0")
	short := strings.TrimRight(digits, "0")
	zeros += len(digits) - len(short)
	const maxDigits = 19 // the maximum number of digits in an int
	switch {
	case short == "":
		return 0, true
	case zeros < 0 || zeros > maxDigits || len(short) > maxDigits:
		return 0, false
	case negative:
		short = "-" + short
	}
	n, err = strconv.Atoi(short + strings.Repeat("0", zeros))
	return n, err == nil
}
