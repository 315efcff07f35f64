// Package sentinel lets the bot packages define errors that also match those of package ai.
package sentinel

// Wrap returns an error with its own text that matches general in errors.Is. Unlike fmt.Errorf, it does not repeat the
// text of general, and keeps fmt out of the WebAssembly engine.
func Wrap(general error, text string) error { return &wrapper{general, text} }

type wrapper struct {
	general error
	text    string
}

func (w *wrapper) Error() string { return w.text }

func (w *wrapper) Unwrap() error { return w.general }
