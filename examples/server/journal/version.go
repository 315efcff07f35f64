package journal

import (
	"fmt"
	"slices"
)

// Releases of NATS that matter for an external log.
const (
	// minimumNATS is the first to check every conditional write. Before 2.11, NATS lacks the header that Confirm needs.
	// Up to 2.11.6 it skips the check whenever that header precedes the expected sequence, and their order is random.
	minimumNATS = "2.11.7"
	// archiveNATS is the first to read the backups of the embedded log, and to keep its data under a lower size limit.
	archiveNATS = "2.15.0"
)

// older reports whether version a precedes b. A version that cannot be parsed does not.
func older(a, b string) bool {
	parse := func(version string) []int {
		v := make([]int, 3)
		if _, err := fmt.Sscanf(version, "%d.%d.%d", &v[0], &v[1], &v[2]); err != nil {
			return nil
		}
		return v
	}
	return parse(a) != nil && slices.Compare(parse(a), parse(b)) < 0
}
