//go:build goexperiment.jsonv2

package wire_test

import (
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

func requireSameAsDecoder(require.TestingT, []byte, *cards.ParseError) {}
