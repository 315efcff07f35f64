package main

/*
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

typedef struct cardverse_arrays {
	uint8_t *observations;
	uint8_t *masks;
	int8_t *seats;
	float *rewards;
	uint8_t *over;
	uint8_t *final;
} cardverse_arrays;
*/
import "C"

import (
	"unsafe"

	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/embed/train"
)

var trainAPI train.Desk

//export cardverse_train
func cardverse_train(request *C.char) *C.char {
	return C.CString(string(trainAPI.Call(textOf(request))))
}

//export cardverse_look
func cardverse_look(matches C.int64_t, into *C.cardverse_arrays) *C.char {
	m, err := trainAPI.Find(int(matches))
	if err == nil {
		err = m.Look(arraysOf(m, into))
	}
	return failure(err)
}

//export cardverse_step
func cardverse_step(matches C.int64_t, actions *C.int64_t, into *C.cardverse_arrays) *C.char {
	m, err := trainAPI.Find(int(matches))
	if err == nil {
		err = trainAPI.Step(int(matches), sliceOf((*int64)(actions), m.Shape().Rows), arraysOf(m, into))
	}
	return failure(err)
}

//export cardverse_sample
func cardverse_sample(matches C.int64_t, actions *C.int64_t) *C.char {
	m, err := trainAPI.Find(int(matches))
	if err == nil {
		err = m.Sample(sliceOf((*int64)(actions), m.Shape().Rows))
	}
	return failure(err)
}

//export cardverse_observe
func cardverse_observe(matches C.int64_t, row, seat C.int32_t, observation *C.uint8_t) *C.char {
	m, err := trainAPI.Find(int(matches))
	if err == nil {
		err = m.Observe(int(row), int(seat), sliceOf((*uint8)(observation), m.Shape().Observation))
	}
	return failure(err)
}

// failure returns the error response for err, or nil if err is nil.
func failure(err error) *C.char {
	if err == nil {
		return nil
	}
	return C.CString(string(train.Failed(err)))
}

// textOf returns the text of a request, without a copy. An oversized request is truncated to one byte over the
// limit, so that it is still rejected.
func textOf(request *C.char) []byte {
	if request == nil {
		return nil
	}
	return unsafe.Slice((*byte)(unsafe.Pointer(request)), min(C.strlen(request), border.MaxRequest+1))
}

// sliceOf wraps a C array in a slice, or returns nil for NULL.
func sliceOf[T any](array *T, length int) []T {
	if array == nil {
		return nil
	}
	return unsafe.Slice(array, length)
}

func arraysOf(m *train.Matches, a *C.cardverse_arrays) train.Arrays {
	if a == nil {
		return train.Arrays{}
	}
	s := m.Shape()
	return train.Arrays{
		Observations: sliceOf((*uint8)(a.observations), s.Rows*s.Observation),
		Masks:        sliceOf((*uint8)(a.masks), s.Rows*s.Actions),
		Seats:        sliceOf((*int8)(a.seats), s.Rows),
		Rewards:      sliceOf((*float32)(a.rewards), s.Rows*s.Seats),
		Over:         sliceOf((*uint8)(a.over), s.Rows),
		Final:        sliceOf((*uint8)(a.final), s.Rows*s.Seats*s.Observation),
	}
}
