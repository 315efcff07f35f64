// Package records stores match records in local files. [Load] reads a record, including one saved by a text editor.
// [Write] writes one atomically and keeps a backup. [Play] locks and saves a match in progress, so that a crash loses
// at most the current action.
//
// Records contain every hidden card, so files are created with mode 0600. Error text is for people and may change;
// test errors with errors.Is and errors.As.
package records
