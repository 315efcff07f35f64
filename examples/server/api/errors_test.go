package api

import (
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// The specification lists exactly the server's error codes, and a table gives the status of each.
func TestErrorCodes_Specified(t *testing.T) {
	var doc struct {
		Components struct {
			Schemas struct {
				Failure struct {
					Properties struct {
						Code struct {
							Description string
							AnyOf       []struct{ Enum []string }
						}
					}
				}
			}
		}
	}
	require.NoError(t, json.Unmarshal(Description, &doc))
	codes := []string{"broken"}
	for _, f := range errorCodes {
		codes = append(codes, f.code)
		require.Regexp(t, fmt.Sprintf(`\| %d \|.* %s\b`, f.status, f.code), doc.Components.Schemas.Failure.Properties.Code.Description)
	}
	require.ElementsMatch(t, slices.Compact(codes), doc.Components.Schemas.Failure.Properties.Code.AnyOf[0].Enum)
}

func TestRetryAfter(t *testing.T) {
	for _, c := range errorCodes {
		w := httptest.NewRecorder()
		writeError(w, c.err)
		require.Equal(t, w.Code == 429 || w.Code == 503, w.Header().Get("Retry-After") == "1", c.code)
	}
}
