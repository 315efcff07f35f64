package archive

// SplitLimit is like Split, with a limit in place of MaxRecordBytes.
var SplitLimit = split
