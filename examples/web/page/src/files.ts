// The client's files have its version in their names, so that two versions never mix and each file can be cached forever.

/** A hash of the files, which version.go inserts. */
export const version = "CONTENT_HASH";

/** Returns the name of a file in this version, such as main.0123456789ab.js for main.js. */
export const versioned = (name: string): string => name.replace(".", `.${version}.`);

export const fileOf = (name: string) => new URL(`./${versioned(name)}`, import.meta.url);
