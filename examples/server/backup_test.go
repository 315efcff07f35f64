package main

import (
	"context"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/dirlock"
)

// A backup of a running server restores into another. One that is cut between two streams does not.
func TestBackup(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "backup")
	run := func(data string, f func(url string)) {
		ctx, stop := context.WithCancel(t.Context())
		require.NoError(t, serve(ctx, options{addr: "127.0.0.1:0", data: data, page: "none"}, func(addr string) {
			defer stop()
			f("http://" + addr + "/api/tables")
		}))
	}
	var ann struct{ Table, Token string }
	run(filepath.Join(dir, "old"), func(url string) {
		r, err := http.Post(url, "", strings.NewReader(`{"game":"core7","name":"Ann"}`))
		require.NoError(t, err)
		defer r.Body.Close()
		require.NoError(t, json.NewDecoder(r.Body).Decode(&ann))
		require.NoError(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "old"), file}, false))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "old/damaged"), nil, 0o600))
		require.ErrorContains(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "old"), file}, false), "last good copy")
		require.NoError(t, os.Remove(filepath.Join(dir, "old/damaged")))
	})
	require.ErrorContains(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "typo"), file}, false), "no server is running")
	require.NoDirExists(t, filepath.Join(dir, "typo"))
	require.ErrorContains(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "old"), file}, true), "already contains an event log")
	other := filepath.Join(dir, "other")
	require.NoError(t, os.WriteFile(other, []byte("text"), 0o600))
	require.ErrorContains(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "new"), other}, true), "not a backup")
	whole, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(other, whole[:strings.Index(string(whole), "TABLES-3/about.json")], 0o600))
	require.ErrorContains(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "new"), other}, true), "incomplete backup")
	require.NoDirExists(t, filepath.Join(dir, "new"))
	unlock, err := dirlock.Lock(filepath.Join(dir, "new"))
	require.NoError(t, err)
	if runtime.GOOS != "windows" { // which has no such lock
		require.ErrorContains(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "new"), file}, true), "in use")
	}
	unlock()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "new/damaged"), nil, 0o600))
	unlock, err = dirlock.Lock(filepath.Join(dir, "new/restore-killed"))
	require.NoError(t, err)
	unlock()
	require.ErrorContains(t, serve(t.Context(), options{addr: "127.0.0.1:0", data: filepath.Join(dir, "new")}, nil), "was interrupted")
	require.NoError(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "new"), file}, true))
	require.NoDirExists(t, filepath.Join(dir, "new/restore-killed"))
	require.NoFileExists(t, filepath.Join(dir, "new/damaged"))
	run(filepath.Join(dir, "new"), func(url string) {
		r, err := http.NewRequest("GET", url+"/"+ann.Table, nil)
		require.NoError(t, err)
		r.Header.Set("Authorization", "Bearer "+ann.Token)
		response, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		defer response.Body.Close()
		var l struct{ Seat int }
		require.NoError(t, json.NewDecoder(response.Body).Decode(&l))
		require.Equal(t, 200, response.StatusCode)
		require.Zero(t, l.Seat)
	})
}
