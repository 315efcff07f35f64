package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// TestReleased restores the storage that the first release wrote. The client must keep the player's settings and resume
// the match.
func TestReleased(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("testdata/released/v1/[^.]*.json")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(file, func(t *testing.T) {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			var want struct {
				Match       struct{ Record string }
				Names, Hand []string
			}
			require.NoError(t, json.Unmarshal(text, &want))
			b := open(t, phone, fmt.Sprintf(`Object.assign(localStorage, (%s).storage)`, text))
			b.awaitEngine()
			eval[any](b, fmt.Sprintf(`new Promise((done) => {
				indexedDB.open("cardverse", 1).onsuccess = ({ target: { result } }) => {
					const transaction = result.transaction("playing", "readwrite");
					transaction.objectStore("playing").put((%s).match, "match");
					transaction.oncomplete = () => { result.close(); done(); };
				};
			})`, text))
			b.reload()
			b.awaitEngine()
			require.Equal(t, want.Names[len(want.Names)-1], eval[string](b, `document.querySelector("[autocomplete=nickname]").value`))
			b.until(`document.querySelector(".kept")`)
			b.click(resumeMatchButton)
			b.until(`document.querySelector(".me .turn")`)
			require.Equal(t, want.Names, eval[[]string](b, `[...document.querySelectorAll(".name")].map((name) => name.textContent)`))
			require.Equal(t, want.Hand, eval[[]string](b, `[...document.querySelectorAll(".hand [data-card]")].map((card) => card.dataset.card)`))
			b.act()
			record := b.savedMatch().Record
			require.Greater(t, len(record), len(want.Match.Record))
			require.True(t, strings.HasPrefix(record, want.Match.Record), record)
		})
	}
}

// sample returns a file written by a release.
func sample(t *testing.T, version, name string) string {
	text, err := os.ReadFile(filepath.Join("testdata/released", version, name))
	require.NoError(t, err)
	return string(text)
}

// A release describes what the client of one version stored and displayed.
type release struct {
	version string

	Databases map[string]struct {
		Stores map[string]struct{ Rows []storedMatch }
	}
	Matches map[string]struct {
		ID                    string
		Names, Hand, Headline []string
	}
	Scores []string
}

// currentLabels maps the labels of v1.1 to the current ones. Names and numbers must not change.
var currentLabels = strings.NewReplacer("share the first place", "tie for first place", "What you have done", "Your results",
	"Won in a row", "Win streak", "Your best", "Longest streak")

// correctedReferences replaces the expected points that releases up to v1.7 showed. Those were averages over all seats, and were
// also applied to matches with house rules, which now get the mean of all seats.
var correctedReferences = strings.NewReplacer("expected 2.8", "expected 3.1", "expected 3.5", "expected 3.0")

func readRelease(t *testing.T, version string) release {
	r := release{version: version}
	require.NoError(t, json.Unmarshal([]byte(sample(t, version, "browser.json")), &r))
	require.NoError(t, json.Unmarshal([]byte(currentLabels.Replace(sample(t, version, "shown.json"))), &r))
	require.Len(t, r.Matches, 6)
	for i, line := range r.Scores {
		r.Scores[i] = correctedReferences.Replace(line)
	}
	return r
}

// row returns the named match from an object store.
func (r release) row(t *testing.T, store, name string) storedMatch {
	rows := r.Databases["cardverse matches"].Stores[store].Rows
	i := slices.IndexFunc(rows, func(row storedMatch) bool { return row.ID == r.Matches[name].ID })
	require.NotEqual(t, -1, i, name)
	return rows[i]
}

// newTips selects the tips about house rules, which v1.1 did not have.
const newTips = "[data-topic=equal], [data-topic=skips], [data-topic=reenter], [data-topic=enders], [data-topic=penalty]"

var releasedGames = []string{"president", "core7", "house rules"}

// checkResults checks that the home page shows the release's results and puzzles, and exports all of them.
func (r release) checkResults(b *browser) {
	b.Helper()
	b.until(`document.querySelector(".scores section")`)
	require.Equal(b, r.Scores, b.texts(".scores summary, .scores section p, .scores li"))
	require.Contains(b, b.text(puzzleOffer), "2 days in a row")
	b.click(".scores summary")
	b.click(".scores .buttons button")
	b.settle()
	require.JSONEq(b, sample(b.T, r.version, "results.json"), eval[string](b, `saved.text()`))
}

// checkMatch opens the named match and compares it with what the release displayed.
func (r release) checkMatch(b *browser, name string) {
	b.Helper()
	want := r.Matches[name]
	b.visit("#match=" + want.ID)
	b.awaitTurn()
	require.Equal(b, want.Names, b.texts(".name"), name)
	require.Equal(b, want.Hand, b.hand(), name)
	require.Equal(b, want.Headline, b.texts(".headline h2"), name)
}

// visit navigates to a URL fragment and waits until the previous screen is gone.
func (b *browser) visit(fragment string) {
	b.Helper()
	eval[any](b, fmt.Sprintf(`new Promise((done) => {
		addEventListener("popstate", () => done(), { once: true });
		location.hash = %q;
	})`, fragment))
}

// TestReleasedStorage restores the storage of each release, including its schema, before the current client first runs.
func TestReleasedStorage(t *testing.T) {
	t.Parallel()
	for _, version := range []string{"v1.1", "v1.3", "v1.6"} {
		t.Run(version, func(t *testing.T) { testStorage(t, readRelease(t, version)) })
	}
}

func testStorage(t *testing.T, r release) {
	b := newProfile(t, phone, *seed).tab("/icon.svg", captureDownloads)
	eval[any](b, `(async (sample) => {
		Object.assign(localStorage, sample.localStorage);
		for (const [name, { version, stores }] of Object.entries(sample.databases)) {
			const request = indexedDB.open(name, version);
			request.onupgradeneeded = () => {
				for (const [name, { keyPath, rows }] of Object.entries(stores)) {
					const store = request.result.createObjectStore(name, { keyPath });
					rows.forEach((row) => store.add(row));
				}
			};
			await new Promise((onsuccess, onerror) => Object.assign(request, { onsuccess, onerror }));
			request.result.close();
		}
	})(`+sample(t, r.version, "browser.json")+`)`)
	b.do(chromedp.Navigate(b.server.URL))
	r.checkResults(b)
	require.Equal(t, []string{"President", "CORE7", "President"}, b.texts(".kept li b"))

	b.click(settingsButton)
	require.Equal(t, "en dark fast play VDR none", eval[string](b, `[...document.querySelectorAll("dialog select")].map(({ value }) => value).join(" ")`))
	b.click(closeDialogButton)

	for _, game := range releasedGames {
		r.checkMatch(b, game+" finished")
		r.checkMatch(b, game+" unfinished")
		require.Empty(t, b.texts(".guide:not("+newTips+")"), "a tip is shown again")
		b.act()
		before, after := r.row(t, "playing", game+" unfinished"), b.savedMatch()
		require.Greater(t, len(after.Record), len(before.Record))
		after.Record, after.Changed = after.Record[:len(before.Record)], before.Changed
		require.Equal(t, before, after)
	}

	// The analysis knows the stored opponent.
	r.checkMatch(b, "core7 finished")
	b.click(reviewButton)
	require.Contains(t, b.text(".analysis"), "against a "+levelNames[r.row(t, "results", "core7 finished").Seats[1]])
	require.NotContains(t, b.text(".analysis"), "assumes")

	// A new match uses the stored name, opponents and house rules.
	b.click(backButton)
	b.click(".start")
	got := b.savedMatch()
	want := r.row(t, "playing", "house rules unfinished")
	require.Equal(t, want.Seats, got.Seats)
	tags := regexp.MustCompile(`\[(Rules|Seat\d) .*`)
	require.Equal(t, tags.FindAllString(want.Record, -1), tags.FindAllString(got.Record, -1))
}

// TestReleasedResults imports the results file of a release into an empty profile.
func TestReleasedResults(t *testing.T) {
	t.Parallel()
	for _, version := range []string{"v1.1", "v1.6"} {
		t.Run(version, func(t *testing.T) {
			r := readRelease(t, version)
			b := open(t, phone, captureDownloads)
			b.importResults(sample(t, r.version, "results.json"))
			r.checkResults(b)
			for _, game := range releasedGames {
				r.checkMatch(b, game+" finished")
			}
		})
	}
}

// TestReleasedLinks opens the share links of v1.1 in an empty profile.
func TestReleasedLinks(t *testing.T) {
	t.Parallel()
	r := readRelease(t, "v1.1")
	var links map[string]string
	require.NoError(t, json.Unmarshal([]byte(sample(t, r.version, "links.json")), &links))
	b := newProfile(t, phone, *seed).tab("/"+links["puzzle"], captureDownloads)
	require.Contains(t, b.text(".puzzle header"), "December 14")
	for _, game := range releasedGames {
		name := game + " finished"
		b.visit(links[name])
		b.click(saveRecordButton)
		require.Equal(t, r.row(t, "results", name).Record, eval[string](b, `saved.text()`))
		b.key(kb.End)
		b.until(`document.querySelector(".result")`)
		require.Equal(t, r.Matches[name].Names, b.texts(".name"))
	}
}

// TestReleasedBinaryLinks opens each share link of v1.2 and later in an empty profile.
func TestReleasedBinaryLinks(t *testing.T) {
	t.Parallel()
	var links map[string]struct {
		Link, Record string
		Names        []string
	}
	for _, version := range []string{"v1.2", "v1.3", "v1.6"} {
		require.NoError(t, json.Unmarshal([]byte(sample(t, version, "links.json")), &links))
	}
	require.Len(t, links, 10)
	for name, want := range links {
		t.Run(name, func(t *testing.T) {
			b := newProfile(t, phone, *seed).tab("/"+want.Link, captureDownloads)
			b.click(saveRecordButton)
			require.Equal(t, want.Record, eval[string](b, `saved.text()`))
			b.key(kb.End)
			require.Equal(t, want.Names, b.texts(".name"))
		})
	}
}
