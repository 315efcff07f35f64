package api

import (
	"net/http"

	"github.com/cardverse/rules/examples/server/internal/redundancy"
)

// health serves /healthz. Missing replicas on other nodes appear in the body but do not fail the check, because a load
// balancer would then remove the nodes that are left.
func (a *api) health(w http.ResponseWriter, r *http.Request) {
	ctx, replicas := redundancy.NewContext(r.Context())
	if err := a.house.Healthy(ctx); err != nil {
		status, response := failure(w.Header(), err)
		errorResponses.WithLabelValues(response.Code).Inc()
		writeJSON(w, status, struct {
			errorResponse
			Replicas redundancy.Report `json:"replicas,omitempty"`
		}{response, replicas})
		return
	}
	writeJSON(w, http.StatusOK, struct {
		Status   string            `json:"status"`
		Frozen   int               `json:"frozen,omitempty"` // the number of frozen tables
		Replicas redundancy.Report `json:"replicas,omitempty"`
	}{"ok", a.house.Frozen(), replicas})
}
