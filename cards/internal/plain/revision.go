package plain

// RevisionMismatch returns the message for a document that names a supported revision other than that of its rules.
func RevisionMismatch(have, want string) string {
	return "revision " + Quote(have) + " does not match these rules, which belong to revision " + want
}
