package api

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/internal/idempotency"
)

// tokens returns the bearer tokens in the Authorization fields (RFC 9110, section 11.4). Other schemes are ignored,
// because they may be meant for a proxy. Tokens are never read from the URL, which ends up in access logs.
func tokens(r *http.Request) (found []string) {
	for _, value := range r.Header.Values("Authorization") {
		switch words := strings.Fields(value); {
		case len(words) == 2 && strings.EqualFold(words[0], "Bearer"):
			found = append(found, words[1])
		case len(words) == 1 && !strings.EqualFold(words[0], "Bearer"): // released versions accept a token without a scheme
			found = append(found, words[0])
		}
	}
	return slices.Compact(found)
}

// token returns the request's seat token, or "".
func token(r *http.Request) string {
	if found := tokens(r); len(found) == 1 {
		return found[0]
	}
	return ""
}

// singleToken rejects requests with conflicting tokens, rather than guess which seat they are for.
func singleToken(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if len(tokens(r)) > 1 {
			writeError(w, fmt.Errorf("%w: Authorization: conflicting tokens; send only one", errRequest))
			return
		}
		next.ServeHTTP(w, r)
	})
}

// combinedHeader returns a header's field lines as one value, as a proxy may forward them (RFC 9110, section 5.3).
func combinedHeader(r *http.Request, name string) string {
	return strings.Join(r.Header.Values(name), ", ")
}

// readCursor returns a request's viewpoint, and reports whether cursor has the form match.count. Any other cursor is ignored,
// so the client gets the current match from its start.
func readCursor(r *http.Request, cursor string) (p house.Place, ok bool) {
	p.Token = token(r)
	_ = p.Language.UnmarshalText([]byte(r.URL.Query().Get("language"))) // defaults to English
	before, after, _ := strings.Cut(cursor, ".")
	match, matchErr := strconv.Atoi(before)
	from, fromErr := strconv.Atoi(after)
	ok = matchErr == nil && fromErr == nil && match >= 0 && from >= 0
	if ok {
		p.Match, p.From = match, from
	}
	return p, ok
}

const (
	minKeyLength = 16 // the seat token is only as hard to guess as the key
	maxKeyLength = 255
)

var (
	// keySyntax matches a structured-field string (RFC 9651, section 3.3.3), whose parameters are ignored, or a bare
	// value of visible ASCII characters other than the quotation mark and comma.
	keySyntax  = regexp.MustCompile(`^(?:"((?:[ !#-\[\]-~]|\\["\\])*)"(?:;[^,]+)?|([!#-+\--~]+))$`)
	keyEscapes = strings.NewReplacer(`\"`, `"`, `\\`, `\`)

	// errKey omits the offending value, which is a secret.
	errKey = fmt.Errorf("%w: Idempotency-Key: expected one string of %d to %d printable ASCII characters; send a random UUID",
		errRequest, minKeyLength, maxKeyLength)
)

// idempotent passes the request's Idempotency-Key, if it has one, to next in the context.
func idempotent(next endpoint) endpoint {
	return func(r *http.Request) (any, error) {
		values := r.Header.Values("Idempotency-Key")
		if len(values) == 0 {
			return next(r)
		}
		var key string
		if m := keySyntax.FindStringSubmatch(values[0]); m != nil {
			quoted, bare := m[1], m[2] // at most one is non-empty
			key = keyEscapes.Replace(quoted) + bare
		}
		if len(values) > 1 || len(key) < minKeyLength || len(key) > maxKeyLength {
			return nil, errKey
		}
		return next(r.WithContext(idempotency.NewContext(r.Context(), idempotency.Key(key))))
	}
}
