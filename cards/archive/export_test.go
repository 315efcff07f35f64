package archive

// SplitLimit is Split with another limit than MaxRecordBytes.
var SplitLimit = split
