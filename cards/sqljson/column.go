// Package sqljson stores records, actions, views and other values in text or JSON columns through database/sql.
package sqljson

import (
	"database/sql/driver"
	"encoding/json"
	"errors"
	"fmt"
)

// Column is a query argument and a Scan destination that stores V as JSON. A State, Event, Step or Host has no JSON
// form, so storing one is an error. For a nullable column, use sql.Null[Column[T]].
type Column[T any] struct{ V T }

// Value implements [driver.Valuer]. It returns a string.
func (c Column[T]) Value() (driver.Value, error) {
	data, err := json.Marshal(c.V)
	if err != nil {
		return nil, err
	}
	return string(data), nil
}

// Scan implements [database/sql.Scanner]. It accepts a string or a byte slice. On error, including NULL, c is unchanged.
func (c *Column[T]) Scan(src any) error {
	if c == nil {
		return errors.New("sqljson: Scan into a nil Column")
	}
	var data []byte
	switch src := src.(type) {
	case string:
		data = []byte(src)
	case []byte:
		data = src
	default:
		return fmt.Errorf("sqljson: cannot scan %T into %T: expected JSON text", src, c.V)
	}
	var v T // not c.V, whose slices may belong to the previous row
	if err := json.Unmarshal(data, &v); err != nil {
		return err
	}
	c.V = v
	return nil
}
