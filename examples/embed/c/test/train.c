/* Plays 100 matches at once, at random, for 200 steps. */

#include <assert.h>
#include <stdio.h>
#include <string.h>
#include "cardverse.h"

enum { rows = 100, seats = 4, actions = 105, observation = 211 };

int main(void) {
	char *answer = cardverse_train("{\"v\":1,\"type\":\"open\",\"game\":\"president\",\"rows\":100,\"seed\":\"7\"}");
	assert(strstr(answer, "\"matches\":1"));
	cardverse_free(answer);

	static uint8_t observations[rows * observation], masks[rows * actions], over[rows], final[rows * seats * observation];
	static int8_t turns[rows];
	static float rewards[rows * seats];
	static int64_t chosen[rows];
	cardverse_arrays all = {observations, masks, turns, rewards, over, final};
	int ended = 0, points = 0;
	assert(cardverse_look(1, &all) == NULL);
	for (int step = 0; step < 200; step++) {
		assert(cardverse_sample(1, chosen) == NULL);
		for (int row = 0; row < rows; row++) assert(masks[row * actions + chosen[row]]);
		assert(cardverse_step(1, chosen, &all) == NULL);
		for (int row = 0; row < rows; row++) ended += over[row];
		for (int i = 0; i < rows * seats; i++) points += (int)rewards[i];
	}
	printf("%d matches, %d points each\n", ended, points / ended);

	assert(cardverse_sample(1, chosen) == NULL);
	chosen[3] = -1;
	answer = cardverse_step(1, chosen, &all);
	assert(strstr(answer, "row 3"));
	cardverse_free(answer);
	answer = cardverse_step(2, chosen, NULL);
	assert(strstr(answer, "unknown or closed matches handle"));
	cardverse_free(answer);
}
