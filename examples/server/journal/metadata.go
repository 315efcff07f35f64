package journal

import "maps"

// Keys of a stream's metadata.
const (
	verifiedKey = "cardverse.verified" // the cluster into which the stream was imported, or "restored"
	replicasKey = "cardverse.replicas" // set if the number of replicas was chosen rather than the default
)

// withMetadata returns a copy of metadata in which a key has a value or, if that is empty, is absent.
func withMetadata(metadata map[string]string, key, value string) map[string]string {
	if metadata[key] == value {
		return metadata
	}
	changed := map[string]string{}
	maps.Copy(changed, metadata)
	if value == "" {
		delete(changed, key)
	} else {
		changed[key] = value
	}
	return changed
}
