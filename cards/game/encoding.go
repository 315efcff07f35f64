package game

// A Host has no exported fields, so without these methods third-party encoders would write it as an empty object.

// IsZero reports whether h is the zero Host. Encoders call it for omitempty.
func (h Host[S, V, A, E, O]) IsZero() bool { return h.m == nil }

// MarshalText returns an error, so that YAML, TOML and MessagePack encoders fail as MarshalJSON does.
func (h Host[S, V, A, E, O]) MarshalText() ([]byte, error) { return nil, errSecret }

// MarshalCBOR returns an error, as MarshalJSON does.
func (h Host[S, V, A, E, O]) MarshalCBOR() ([]byte, error) { return nil, errSecret }

// MarshalBSON returns an error, as MarshalJSON does.
func (h Host[S, V, A, E, O]) MarshalBSON() ([]byte, error) { return nil, errSecret }

// UnmarshalYAML returns an error, as UnmarshalJSON does.
func (h *Host[S, V, A, E, O]) UnmarshalYAML(func(any) error) error { return errSecret }
