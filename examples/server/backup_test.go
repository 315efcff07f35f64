package main

import (
	"context"
	"encoding/json"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/dirlock"
	"github.com/cardverse/rules/examples/server/internal/fsync"
)

// A backup of a running server restores into another. One that is cut between two streams does not.
func TestBackup(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "backup")
	withServer := func(data string, f func(url string)) {
		ctx, stop := context.WithCancel(t.Context())
		require.NoError(t, serve(ctx, options{addr: "127.0.0.1:0", data: data, page: "none"}, func(addr string) {
			defer stop()
			f("http://" + addr + "/api/tables")
		}))
	}
	var ann struct{ Table, Token string }
	withServer(filepath.Join(dir, "old"), func(url string) {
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
	require.ErrorContains(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "old"), dir}, false), "not a regular file")
	require.NotContains(t, backup(t.Context(), []string{"nats://user:hunter2@127.0.0.1:1"}, true).Error(), "hunter2")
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
	require.ErrorContains(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "new"), file}, true), "in use")
	unlock()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "new/damaged"), nil, 0o600))
	unlock, err = dirlock.Lock(filepath.Join(dir, "new/restore-killed"))
	require.NoError(t, err)
	unlock()
	require.ErrorContains(t, serve(t.Context(), options{addr: "127.0.0.1:0", data: filepath.Join(dir, "new")}, nil), "was interrupted")
	require.NoError(t, backup(t.Context(), []string{"-data", filepath.Join(dir, "new"), file}, true))
	require.NoDirExists(t, filepath.Join(dir, "new/restore-killed"))
	require.NoFileExists(t, filepath.Join(dir, "new/damaged"))
	withServer(filepath.Join(dir, "new"), func(url string) {
		r, err := http.NewRequest("GET", url+"/"+ann.Table, nil)
		require.NoError(t, err)
		r.Header.Set("Authorization", "Bearer "+ann.Token)
		response, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		defer response.Body.Close()
		var look struct{ Seat int }
		require.NoError(t, json.NewDecoder(response.Body).Decode(&look))
		require.Equal(t, 200, response.StatusCode)
		require.Zero(t, look.Seat)
	})
}

// Everything that a restore or backup leaves behind is flushed, and each directory is flushed after its last change.
func TestBackup_Durable(t *testing.T) {
	type flush struct {
		file    fs.FileInfo
		entries []string
	}
	names := func(dir string) (names []string) {
		entries, _ := os.ReadDir(dir)
		for _, e := range entries {
			if e.Name() != dirlock.File && !strings.HasPrefix(e.Name(), "restore-") && !strings.Contains(e.Name(), ".part-") {
				names = append(names, e.Name())
			}
		}
		return names
	}
	var flushes []flush
	fsync.Observe = func(path string) {
		info, _ := os.Stat(path)
		os.SameFile(info, info) // Windows reads the file's ID lazily, by name
		flushes = append(flushes, flush{info, names(path)})
	}
	defer func() { fsync.Observe = nil }()
	dir := t.TempDir()
	data := filepath.Join(dir, "new", "data")
	for _, args := range [][]string{{"restore", "-data", data, "testdata/released/v1.2/backup"}, {"backup", "-data", data, filepath.Join(dir, "backup")}} {
		require.NoError(t, run(t.Context(), args))
		require.NoError(t, filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
			flushed := slices.ContainsFunc(flushes, func(f flush) bool { return os.SameFile(f.file, info) && slices.Equal(f.entries, names(path)) })
			assert.True(t, flushed || info.Name() == dirlock.File || info.IsDir() && runtime.GOOS == "windows", path)
			return err
		}))
	}
}

// Backups only read their source, so they can run at once, even to one file. They delete what a killed one has left.
func TestBackup_Concurrent(t *testing.T) {
	data, file := filepath.Join(t.TempDir(), "data"), filepath.Join(t.TempDir(), "backup")
	require.NoError(t, run(t.Context(), []string{"restore", "-data", data, "testdata/released/v1.2/backup"}))
	require.NoError(t, os.Remove(filepath.Join(data, dirlock.File)))
	require.NoError(t, os.Chmod(data, 0o500))
	defer os.Chmod(data, 0o700)
	require.NoError(t, os.Mkdir(file+".part-killed", 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(file+".part-killed", partFile), nil, 0o600))
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			assert.NoError(t, run(t.Context(), []string{"backup", "-data", data, file}))
			assert.NoError(t, run(t.Context(), []string{"restore", "-data", t.TempDir(), file}))
		})
	}
	all.Wait()
	require.NoFileExists(t, filepath.Join(data, dirlock.File), "root can write to a read-only directory")
	left, err := os.ReadDir(filepath.Dir(file))
	require.NoError(t, err)
	require.Len(t, left, 1)
}
