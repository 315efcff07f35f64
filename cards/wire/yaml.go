package wire

// UnmarshalYAML implements an UnmarshalYAML method that passes a scalar to parse and rejects anything else. Without
// such a method, YAML libraries decode any mapping into a struct with no exported fields and leave it empty.
func UnmarshalYAML(decode func(any) error, parse func([]byte) error) error {
	var text string
	if err := decode(&text); err != nil {
		return err
	}
	return parse([]byte(text))
}
