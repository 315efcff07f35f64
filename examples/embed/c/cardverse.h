/* C API for the card games CORE7 and President and their bots.
 *
 * Requests and responses are JSON documents in NUL-terminated UTF-8, defined by border.d.ts and border.schema.json in
 * github.com/cardverse/rules/examples/embed/js/package. Every request gets a response, including invalid requests. Error
 * codes are stable; message text is for people and may change.
 *
 * Threads: all functions are safe for concurrent use. Matches are independent and are numbered from 1.
 *
 * Fork: the library does not survive fork. To use it in child processes, load it only after forking.
 *
 * Unloading: do not unload the library with dlclose or FreeLibrary. Its threads run until the process exits.
 *
 * Signals: a signal may arrive on one of the library's threads, which have small stacks. Install handlers with sigaction
 * and SA_ONSTACK, not with signal. Without that flag, a signal such as SIGINT can crash the program. */

#ifndef CARDVERSE_H
#define CARDVERSE_H

#include <stdint.h>

#define CARDVERSE_VERSION "1.15.0"

#ifdef __cplusplus
extern "C" {
#endif

/* Handles a request and returns the response, which the caller must free with cardverse_free. The request is not retained.
 *
 * A reused "seed" repeats the deals, samples and bot decisions, so a player can replay a win: omit it from "open", and give
 * "deal" and "choose" a new secret one for each match. A match stays in memory until a "close" request. */
char *cardverse_call(const char *request);

/* Frees a response returned by any function in this header. Does nothing if answer is NULL. */
void cardverse_free(char *answer);

/* Handles a request to the reinforcement learning environment, which steps a batch of matches. For the requests, actions
 * and observations, see go doc -all github.com/cardverse/rules/examples/embed/train.
 *
 * {"v":1,"type":"open","game":"president","rows":1024} creates a batch. The "matches" field of the response is the handle
 * for the functions below. They return NULL on success, or an error response to be freed with cardverse_free.
 *
 * Here "seed" defaults to "0", so every batch plays the same deals unless you give each its own. */
char *cardverse_train(const char *request);

/* Caller-allocated output arrays in row-major order, with one row per match. NULL arrays are skipped. */
typedef struct cardverse_arrays {
	uint8_t *observations; /* the acting seat's observation: 211 values in four-player President, 117 in CORE7 */
	uint8_t *masks;        /* 1 for each legal action: 105 values in President, 128 in CORE7 */
	int8_t *seats;         /* the acting seat */
	float *rewards;        /* one value per seat; 0 until the match ends */
	uint8_t *over;         /* 1 if a match ended in this step; the next one has already started */
	uint8_t *final;        /* each seat's terminal observation, written only where over is 1 */
} cardverse_arrays;

/* Fills the arrays with the current state of the batch without advancing it. */
char *cardverse_look(int64_t matches, const cardverse_arrays *into);

/* Applies one action per match and fills the arrays. If any action is illegal, nothing changes. If actions is NULL, it
 * uses the actions that cardverse_sample would choose. The action INT64_MIN + 1 leaves its match unchanged. */
char *cardverse_step(int64_t matches, const int64_t *actions, const cardverse_arrays *into);

/* Writes one uniformly random legal action per match. */
char *cardverse_sample(int64_t matches, int64_t *actions);

/* Writes the observation of the given seat, whether or not it is that seat's turn. */
char *cardverse_observe(int64_t matches, int32_t row, int32_t seat, uint8_t *observation);

#ifdef __cplusplus
}
#endif

#endif
