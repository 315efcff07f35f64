package storage_test

import (
	"database/sql"
	"encoding/xml"
	"path/filepath"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgtype"
	"github.com/stretchr/testify/require"
	"go.mongodb.org/mongo-driver/v2/bson"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/sqljson"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

func TestSQLite(t *testing.T) {
	db := must(sql.Open("sqlite", filepath.Join(t.TempDir(), "matches.db")))
	defer db.Close()
	must(db.Exec(`CREATE TABLE data (value TEXT)`))

	c7, pres := core7Record(), presidentRecord()
	requireStored(t, db, c7)
	requireStored(t, db, c7.Actions[0])
	requireStored(t, db, must(c7.For(0)).View)
	requireStored(t, db, pres)
	requireStored(t, db, pres.Rules)
	requireStored(t, db, pres.Actions[0])
	requireStored(t, db, must(pres.For(0)))
	requireStored(t, db, must(pres.For(0)).View)
	requireStored(t, db, values()["president.Record/restored"].(president.Record))

	for name, v := range secrets() {
		for _, arg := range []any{v, sqljson.Column[any]{V: v}} {
			_, err := db.Exec(`INSERT INTO data VALUES (?)`, arg)
			require.Error(t, err, name)
		}
	}

	var nullable sql.Null[sqljson.Column[president.Record]]
	require.NoError(t, db.QueryRow(`SELECT ?`, nullable).Scan(&nullable))
	require.False(t, nullable.Valid)
	for _, query := range []string{`SELECT NULL`, `SELECT 1`, `SELECT '{}'`} {
		require.Error(t, db.QueryRow(query).Scan(&nullable.V), query)
	}
}

func requireStored[T any](t *testing.T, db *sql.DB, v T) {
	t.Helper()
	id := must(must(db.Exec(`INSERT INTO data VALUES (?)`, sqljson.Column[T]{V: v})).LastInsertId())
	var text, blob sqljson.Column[T]
	require.NoError(t, db.QueryRow(`SELECT value, CAST(value AS BLOB) FROM data WHERE rowid = ?`, id).Scan(&text, &blob))
	require.Equal(t, v, text.V)
	require.Equal(t, v, blob.V)
}

// pgx falls back to the String method, which for a State omits the hands.
func TestPgxRefusesSecrets(t *testing.T) {
	for name, v := range secrets() {
		for _, oid := range []uint32{0, pgtype.TextOID, pgtype.VarcharOID, pgtype.ByteaOID, pgtype.JSONOID, pgtype.JSONBOID} {
			for _, format := range []int16{pgtype.TextFormatCode, pgtype.BinaryFormatCode} {
				data, err := pgtype.NewMap().Encode(oid, format, v, nil)
				require.Error(t, err, "%s with OID %d in format %d is stored as %s", name, oid, format, data)
			}
		}
	}
}

func TestXMLKeepsEveryCharacter(t *testing.T) {
	const text = "a\x00\r\ufffe\uffff\ufffd\\"
	type document struct {
		Core7     core7.Record
		President president.Record `xml:",attr"`
	}
	want := document{core7Record(), presidentRecord()}
	want.Core7.Tags.Event, want.President.Comments = text, cards.Comments{{Text: text}}
	var got document
	require.NoError(t, xml.Unmarshal(must(xml.Marshal(want)), &got))
	require.Equal(t, want, got)
}

func TestBSONDocuments(t *testing.T) {
	want := presidentRecord()
	var doc bson.M
	require.NoError(t, bson.Unmarshal(must(bson.Marshal(want)), &doc))
	doc["_id"] = bson.ObjectID{1}
	doc["other"] = bson.A{time.Unix(1, 0), 0.5, []byte{1}, int64(-1), nil, bson.Timestamp{}, bson.Decimal128{}}
	var got president.Record
	require.NoError(t, bson.Unmarshal(must(bson.Marshal(doc)), &got), "fields added by the database are ignored")
	require.Equal(t, want, got)

	fields := struct {
		Record president.Record
		Action president.Action
		Name   string
	}{Record: want}
	require.NoError(t, bson.Unmarshal(must(bson.Marshal(bson.M{"record": nil, "action": nil, "name": "kept"})), &fields))
	require.Zero(t, fields.Record, "a null is the zero value")
	require.Equal(t, "kept", fields.Name)

	lossy := bson.M{"rules": want.Rules, "actions": bson.A{bson.M{}, bson.M{}}}
	require.ErrorContains(t, bson.Unmarshal(must(bson.Marshal(lossy)), &got), "did not preserve actions")
	require.Error(t, bson.Unmarshal(must(bson.Marshal(bson.M{"seat": 1})), new(president.Action)))
}
