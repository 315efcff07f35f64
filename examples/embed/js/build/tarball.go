package build

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"os"
)

// pack writes the package as a tarball that npm can install.
func pack(out, game string) error {
	dir, err := os.MkdirTemp("", "cardverse-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := Package(dir, game); err != nil {
		return err
	}
	file, err := os.Create(out)
	if err != nil {
		return err
	}
	zip, _ := gzip.NewWriterLevel(file, gzip.BestCompression) // fails only for an invalid level
	archive := tar.NewWriter(zip)
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		data, fileErr := os.ReadFile(dir + "/" + entry.Name())
		header := &tar.Header{Name: "package/" + entry.Name(), Mode: 0o644, Size: int64(len(data))}
		err = errors.Join(err, fileErr, archive.WriteHeader(header))
		_, fileErr = archive.Write(data)
		err = errors.Join(err, fileErr)
	}
	return errors.Join(err, archive.Close(), zip.Close(), file.Close())
}
