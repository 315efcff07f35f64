package train

import (
	"encoding/json"
	"errors"

	"github.com/cardverse/rules/cards"
)

// snapshot is everything that determines the future and the records of a row.
type snapshot struct {
	Version     int
	Deals, Bots []byte         // the random sources
	Sampled     uint64         // shared by the batch
	Histories   []savedHistory `json:"Stories"` // the previous match, if any, and the current one
}

type savedHistory struct {
	Start   string
	Actions []byte
	Deals   []cards.Set
}

var errSnapshot = errors.New("train: not a snapshot of a batch with these rules and seats")

func (m *Matches) save(row int) (string, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	t, err := m.tableAt(row)
	if err != nil {
		return "", err
	}
	s := snapshot{Version: 1, Sampled: m.sampled}
	histories, random := t.flushHistories()
	s.Deals, _ = random.deals.MarshalBinary()
	s.Bots, _ = random.bots.MarshalBinary()
	for i, h := range []history{histories.previous, histories.current} {
		if i > 0 || histories.hasPrevious {
			s.Histories = append(s.Histories, savedHistory{h.loadedFrom, h.actions, h.deals})
		}
	}
	text, err := json.Marshal(s)
	return string(text), err
}

// restore loads a snapshot into a row, checking every action. On error, the row is unchanged.
func (m *Matches) restore(row int, text string) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	t, err := m.tableAt(row)
	if err != nil {
		return err
	}
	var s snapshot
	histories, random := t.flushHistories()
	rollback, seat := t.checkpoint(), cards.Nobody
	ok := json.Unmarshal([]byte(text), &s) == nil && s.Version == 1 &&
		random.deals.UnmarshalBinary(s.Deals) == nil && random.bots.UnmarshalBinary(s.Bots) == nil
	for i := 0; ok && i < len(s.Histories); i++ {
		t.flushHistories() // flushes the previous replay's actions
		histories.previous, histories.hasPrevious = histories.current, i > 0
		seat, ok = t.replay(s.Histories[i])
	}
	if !ok || seat < 0 || m.levels[seat] != 0 {
		rollback()
		return errSnapshot
	}
	m.pending[row], m.sampled = pendingDecision{t.legal(), seat}, s.Sampled
	return nil
}

// replay plays a history on a table that has been reset, and returns the acting seat.
func replay(t table, s savedHistory) (seat cards.Seat, ok bool) {
	var err error
	if s.Start == "" {
		seat = t.resume("")
	} else {
		seat, err = t.set(s.Start)
	}
	for _, n := range s.Actions {
		if err != nil || seat < 0 || !t.legal().has(int64(n)) {
			return seat, false
		}
		seat = t.act(int(n))
	}
	return seat, err == nil
}
