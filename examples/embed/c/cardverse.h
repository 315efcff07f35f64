/* The card games CORE7 and President, with bots that play them.
 *
 * A request goes in as a JSON document in UTF-8, and an answer comes out as one. The documents are described in
 * border.d.ts and border.schema.json of github.com/cardverse/rules/examples/embed/js/package. Every request gets a response.
 *
 * Any thread may call at any time. Matches do not see each other; their numbers count from 1. After a fork, only the
 * parent may call: a process that forks loads the library in its children.
 *
 * The library has threads of its own, whose stacks are small, and a signal may arrive on any of them. So install handlers, as
 * for SIGINT, with sigaction and the flag SA_ONSTACK, not with signal: without the flag, a signal can crash the program. */

#ifndef CARDVERSE_H
#define CARDVERSE_H

#include <stdint.h>

#define CARDVERSE_VERSION "1.0.0"

#ifdef __cplusplus
extern "C" {
#endif

/* Answers a request. Free the answer with cardverse_free. The request stays the caller's. */
char *cardverse_call(const char *request);

/* Frees an answer. NULL is none. */
void cardverse_free(char *answer);

/* Training: thousands of matches side by side, in arrays of the caller. What the numbers in them mean, and all requests, stand
 * in package train beside this folder, go doc github.com/cardverse/rules/examples/embed/train.
 *
 * {"v":1,"type":"open","game":"president","rows":1024} to cardverse_train has an answer with a number, "matches". The functions
 * below take it. They return NULL when they are done, otherwise an answer that says why they are not. */
char *cardverse_train(const char *request);

/* One row for each match, one after the other. An array that is NULL is left out. */
typedef struct cardverse_arrays {
	uint8_t *observations; /* what the seat that is to act may know: President 211 numbers with 4 seats, CORE7 117 */
	uint8_t *masks;        /* 1 for what it may do: President 105 actions, CORE7 128 */
	int8_t *seats;         /* the seat that is to act */
	float *rewards;        /* a number for each seat */
	uint8_t *over;         /* 1 where a match has ended in this step; the next one has begun */
	uint8_t *final;        /* where it has, its last observation for each seat */
} cardverse_arrays;

/* Fills arrays with how the matches stand. */
char *cardverse_look(int64_t matches, const cardverse_arrays *into);

/* Takes an action in each match, and fills arrays. If one of them is not legal, nothing changes. With NULL for actions it takes
 * those that cardverse_sample would choose. */
char *cardverse_step(int64_t matches, const int64_t *actions, const cardverse_arrays *into);

/* Chooses an action for each match, all legal ones equally likely. */
char *cardverse_sample(int64_t matches, int64_t *actions);

/* Writes what any seat of a match may know. */
char *cardverse_observe(int64_t matches, int32_t row, int32_t seat, uint8_t *observation);

#ifdef __cplusplus
}
#endif

#endif
