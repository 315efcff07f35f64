package compact_test

import "github.com/stretchr/testify/require"

type record interface{ MarshalBinary() ([]byte, error) }

type pointer[R any] interface {
	*R
	UnmarshalBinary([]byte) error
}

// roundTrip returns the binary form of r, after checking that it decodes to r.
func roundTrip[R record, P pointer[R]](t require.TestingT, r R) []byte {
	data, err := r.MarshalBinary()
	require.NoError(t, err)
	var got R
	require.NoError(t, P(&got).UnmarshalBinary(data))
	require.Equal(t, r, got)
	return data
}
