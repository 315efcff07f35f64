package rapidtest

import (
	"fmt"
	"reflect"
	"strings"
)

// CheckGoString returns an error if it finds unequal values of the struct type T that print alike under %#v. It changes
// one field at a time to an arbitrary value, valid or not, and finds the fields by reflection so that it covers new ones.
// Opaque is a type within T whose fields are unexported.
func CheckGoString[T comparable, Opaque any](drawBits func() uint64, drawOpaque func() Opaque) error {
	var value T
	printed := map[string]T{fmt.Sprintf("%#v", value): value}
	fields := leaves(reflect.ValueOf(&value).Elem(), reflect.TypeFor[Opaque]())
	for range 3 * len(fields) {
		field := fields[drawBits()%uint64(len(fields))]
		switch {
		case field.CanInt():
			field.SetInt(int64(drawBits()))
		case field.CanUint():
			field.SetUint(drawBits())
		case field.Kind() == reflect.Bool:
			field.SetBool(!field.Bool())
		default:
			field.Set(reflect.ValueOf(drawOpaque()))
		}
		text := fmt.Sprintf("%#v", value)
		if earlier, ok := printed[text]; ok && earlier != value {
			return fmt.Errorf("unequal values print as %s after a change to a field of type %v", text, field.Type())
		}
		printed[text] = value
	}
	return nil
}

// CheckGoStringFields returns an error if changing any one field of value, exported or not, leaves its %#v unchanged.
func CheckGoStringFields[T any](value T) error {
	original := fmt.Sprintf("%#v", value)
	for i, field := range leaves(reflect.ValueOf(&value).Elem(), nil) {
		firstByte := (*byte)(field.Addr().UnsafePointer())
		*firstByte ^= 1
		if text := fmt.Sprintf("%#v", value); text == original || strings.Contains(text, "PANIC") {
			return fmt.Errorf("after a change to field %d, of type %v, the value prints as %s", i, field.Type(), text)
		}
		*firstByte ^= 1
	}
	return nil
}

// leaves returns the innermost fields and array elements of v. It does not descend into the opaque type.
func leaves(v reflect.Value, opaque reflect.Type) (list []reflect.Value) {
	switch {
	case v.Kind() == reflect.Struct && v.Type() != opaque:
		for i := range v.NumField() {
			list = append(list, leaves(v.Field(i), opaque)...)
		}
	case v.Kind() == reflect.Array:
		for i := range v.Len() {
			list = append(list, leaves(v.Index(i), opaque)...)
		}
	default:
		list = append(list, v)
	}
	return list
}
