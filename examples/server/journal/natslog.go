package journal

import (
	"fmt"
	"log/slog"
	"regexp"
	"sync"
	"time"
)

// natsLog forwards the warnings and errors of NATS, each at most once a minute: a full disk causes one per write.
type natsLog struct {
	*slog.Logger
	lastLogged *sync.Map            // by message text: when it was last logged
	inspect    func(warning string) // receives every warning
}

// varyingNumbers matches the numbers that differ between repetitions of a message.
var varyingNumbers = regexp.MustCompile(`(:|attempt |seq |sequence |took |after |long: )[\d.]+`)

func (l natsLog) warn(format string, v []any) {
	text, now := fmt.Sprintf(format, v...), time.Now()
	l.inspect(text)
	key := varyingNumbers.ReplaceAllString(text, "")
	if loggedAt, _ := l.lastLogged.Load(key); loggedAt != nil && now.Sub(loggedAt.(time.Time)) < time.Minute {
		return
	}
	l.lastLogged.Store(key, now)
	time.AfterFunc(time.Minute, func() { l.lastLogged.CompareAndDelete(key, now) })
	l.Warn("nats: " + text)
}

func (l natsLog) Errorf(format string, v ...any) { l.warn(format, v) }
func (l natsLog) Fatalf(format string, v ...any) { l.warn(format, v) }
func (l natsLog) Warnf(format string, v ...any)  { l.warn(format, v) }
func (natsLog) Noticef(string, ...any)           {}
func (natsLog) Debugf(string, ...any)            {}
func (natsLog) Tracef(string, ...any)            {}
