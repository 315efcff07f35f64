package storage_test

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"reflect"

	burntsushi "github.com/BurntSushi/toml"
	"github.com/fxamacker/cbor/v2"
	pelletier "github.com/pelletier/go-toml/v2"
	"github.com/vmihailenco/msgpack/v5"
	"go.mongodb.org/mongo-driver/v2/bson"
	"go.yaml.in/yaml/v3"
)

type codec struct {
	name      string
	marshal   func(any) ([]byte, error)
	unmarshal func([]byte, any) error
}

var codecs = []codec{
	{"json", json.Marshal, json.Unmarshal},
	{"gob", marshalGob, func(data []byte, v any) error { return gob.NewDecoder(bytes.NewReader(data)).Decode(v) }},
	{"bson", bson.Marshal, bson.Unmarshal},
	{"cbor", cbor.Marshal, cbor.Unmarshal},
	{"msgpack", msgpack.Marshal, msgpack.Unmarshal},
	{"yaml", yaml.Marshal, yaml.Unmarshal},
	{"pelletier", pelletier.Marshal, pelletier.Unmarshal},
	{"burntsushi", burntsushi.Marshal, burntsushi.Unmarshal},
	{"xml", marshalXML, xml.Unmarshal},
}

func marshalGob(v any) ([]byte, error) {
	var out bytes.Buffer
	err := gob.NewEncoder(&out).Encode(v)
	return out.Bytes(), err
}

func marshalXML(v any) ([]byte, error) {
	var out bytes.Buffer
	err := xml.NewEncoder(&out).EncodeElement(v, xml.StartElement{Name: xml.Name{Local: "root"}})
	return out.Bytes(), err
}

// The acceptable outcomes of a round trip.
const (
	same       = "same"
	refused    = "refused"    // encoding returns an error
	unreadable = "unreadable" // decoding returns an error
)

// roundTrip encodes and decodes v. It returns the encoded data and the outcome.
func (c codec) roundTrip(v any, equal func(a, b any) bool) (data []byte, outcome string) {
	defer func() {
		if p := recover(); p != nil {
			outcome = fmt.Sprint("panic: ", p)
		}
	}()
	data, err := c.marshal(v)
	if err != nil {
		return data, refused
	}
	decoded := reflect.New(reflect.TypeOf(v))
	if c.unmarshal(data, decoded.Interface()) != nil {
		return data, unreadable
	}
	if !equal(v, decoded.Elem().Interface()) {
		return data, "changed"
	}
	return data, same
}

const omitEmpty = `json:",omitempty" bson:",omitempty" msgpack:",omitempty" yaml:",omitempty" toml:",omitempty" xml:",omitempty"`

// field returns a struct with v in its only field.
func field(v any, tag reflect.StructTag) any {
	holder := reflect.New(reflect.StructOf([]reflect.StructField{{Name: "V", Type: reflect.TypeOf(v), Tag: tag}})).Elem()
	holder.Field(0).Set(reflect.ValueOf(v))
	return holder.Interface()
}

// shapes returns v in the places where a program may put it.
func shapes(v any) map[string]any {
	value := reflect.ValueOf(v)
	pointer := reflect.New(value.Type())
	pointer.Elem().Set(value)
	return map[string]any{
		"root":      v,
		"field":     field(v, ""),
		"omitempty": field(v, omitEmpty),
		"pointer":   field(pointer.Interface(), ""),
		"slice":     field(reflect.Append(reflect.Zero(reflect.SliceOf(value.Type())), value, value).Interface(), ""),
	}
}
