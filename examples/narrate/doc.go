// Package narrate provides the text that players read, in English and Thai: a sentence for each observation, result and
// refusal, a summary of the rules in force ([Language.PresidentRules], [Language.Core7Rules]), and the names of cards,
// colors and roles. It is example code that you can import or copy.
//
// Narration uses observations only, so it never names a card that the observer cannot see. Invalid values produce a
// neutral sentence instead of a panic. The wording may change between releases, so programs should not parse it. The Thai
// text is model-written and has not been reviewed by a native speaker.
//
// All text is in tables indexed by [Language]. To add a language, add a constant and an entry in each table.
package narrate
