package gametest_test

import (
	"testing"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
)

func TestMain(m *testing.M) { fulltest.Main(m) }
