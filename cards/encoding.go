package cards

import "strings"

// UnmarshalYAML decodes a sequence of ranks, such as [8, 2], or a scalar that [ParseRanks] accepts. On error s is
// unchanged.
func (s *Ranks) UnmarshalYAML(decode func(any) error) error {
	var text string
	if decode(&text) != nil {
		var list []string
		if err := decode(&list); err != nil {
			return err
		}
		text = strings.Join(list, ",")
		if len(list) == 0 {
			text = "-"
		}
	}
	return s.UnmarshalText([]byte(text))
}
