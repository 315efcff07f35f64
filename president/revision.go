package president

import "slices"

// Revision is the version of the official rules that [Default] follows. Neither ever changes: a later revision becomes a
// field of [Rules] that is off by default, so that stored matches replay under their own rules.
const Revision = "1.1.0"

var revisions = []string{Revision}

// Revisions returns a new slice of all supported revisions of the official rules, oldest first. Use it to check whether
// a stored match can be replayed.
func Revisions() []string { return slices.Clone(revisions) }

// Revision returns the oldest revision of the official rules that can express r. Records and transcripts name it, so an
// older program reads every match that it can replay. House rules do not affect it.
func (r Rules) Revision() string { return Revision }
