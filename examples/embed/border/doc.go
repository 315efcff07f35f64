// Package border is the JSON API behind the language bindings. It exposes the engine, its bots and its hints through one
// method, [Border.Call], which takes a JSON request and returns a JSON response. It is independent of the transport: the
// sibling directories js and c wrap it as a JavaScript package and a C library, and a socket or pipe would also work.
//
//	b := border.New(border.Core7(), border.President())
//	b.Entropy = rand.Reader // crypto/rand
//	b.Call(ctx, []byte(`{"v":1,"type":"open","game":"president","seats":["person","hard","hard","easy"]}`))
//	// {"v":1,"type":"opened","match":1}
//
// # Requests
//
// Every request has "v":1 and a type. Fields in brackets are optional. The full JSON Schema and TypeScript declarations
// are border.schema.json and border.d.ts in examples/embed/js/package.
//
//	type          fields                                 response
//	about                                                about: games, bot levels, languages, limits
//	rules         game, [rules]                          rules: text for players, as topic, clause and text
//	open          game, seats, [rules], [names], [seed]  opened: the match ID
//	resume        record, seats, [seed]                  opened
//	replay        record                                 opened: a read-only match
//	view          match, seat, [at]                      view: what the seat may know, enough to draw the table
//	observations  match, seat, [from], [undos]           observations: the events as the seat saw them
//	update        match, seat, [cursor], [view]          update: the message for a remote client
//	act           match, seat, made, action or text      acted
//	undo          match, to or actions                   undone
//	terminate     match, termination                     terminated
//	run           match, [most], [task]                  ran: after dealing and bot actions
//	hint          match, seat, [at], [against], [task]   hint: the expected value of each action
//	check         view, action                           legal
//	record        match, [binary]                        record: includes every hidden card
//	close         match                                  closed
//	stop          task                                   stopped
//
// Observations and refusals include sentences for players. These and the rule text are in English unless the request sets
// "language":"th". A rules request needs no match; it describes President for four players unless rules.players is set.
//
// Run and hint can be slow. To cancel one, give it any string as its task, and send stop with the same task.
//
// # Stateless requests
//
// These expose the pure reducer. A state is a string in position notation, with every hidden card. Nothing is stored,
// and the same request always gets the same response.
//
//	type     fields                         response
//	create   game, [rules]                  state
//	load     record, [game], [terminated]   state: at the end of the record
//	save     game, [rules], actions, [tags] record: of a new match with these actions
//	deal     game, state, seed              applied: state, events and actions; unchanged if no deal is due
//	apply    game, state, action            applied
//	status   game, state                    status: the pending seats, or the result
//	actions  game, state, seat, [distinct]  actions: the legal ones
//	look     game, state, seat              look: the seat's view
//	advance  game, view, observations       look
//	sample   game, view, seed               state: a determinization
//	choose   game, view, level, seed        actions: the one that a bot takes
//
// A state cannot show that a match was stopped. So load refuses a record with a termination, other than an early end,
// unless terminated is true; the response then includes the termination.
//
// # Records
//
// The record field is either a JSON record or a string: the contents of a record file in notation or JSON, or the compact
// binary form in base64url. A record request with "binary":true adds that form to its response.
//
// A record keeps its start position, counters, comments and termination. Observations from before the start position
// are not available, so the from field of a response can be greater than that of the request.
//
// # Playing
//
// After open, resume or act, send run. It deals and lets bots act until only human players can act or the match ends. With
// "most":1 it returns after one bot action or one deal, so that a client can animate each.
//
// In act, made is the per-seat sequence number from the view response on which the player decided. It makes act
// idempotent: a retried action is applied only once. In place of action, text is a move as a player types it, such as
// "5 5". If it is not a move, the unreadable response has a sentence for that player, in the requested language.
//
// Terminate stops a match, as in {"cause":"resigned","seat":1}. The match then waits for nobody and refuses act with the
// reason "ended". Its view responses have the termination and a sentence, and still show the last position unless it
// ended early with a result.
//
// Undo with to keeps exactly that many actions, and takes back the rest and any termination. Pass the at of a move's acted
// response to take back that move. The request is atomic, and fails if the match has fewer actions; a run in progress
// continues from the new position. In place of to, actions is the number to take back, which is reliable only while
// nothing else acts. Neither form is idempotent. Every seat's made changes, so a move that was chosen earlier is refused
// as "stale".
//
// An undo takes back observations too. To detect this, pass the undos field of the previous observations response, or 0 if
// it had none: from is then lowered to the first observation taken back. The count of undos restarts at 0 in a resumed match.
//
// Update returns the [game.Update] for a client's cursor. With "view":true it always contains the whole view beside the
// observations, so the client needs no advance. If up_to_date is true, it has no news, and a long-polling server can wait
// for the next change of the match. Save the record before sending updates, or a crash can take back what players have seen.
//
// # Hidden information
//
// The caller is trusted: it can request the record of any match, with every hidden card. To keep a client from showing a
// bot's cards by mistake, view, observations and hint accept only human seats and the spectator (seat -1). A replay
// accepts any seat, because its record already reveals them all. Match IDs are sequential, so a program that serves
// several users must do its own authorization.
//
// # Randomness
//
// A match's seed determines its deals and bot decisions. It is derived from the seed field or, without one, is 32 bytes
// from Border.Entropy. The next deal or bot action depends only on the seed and the actions so far, not on hints, other
// matches or interruptions, so a match resumed with its seed continues identically. Keep seeds as secret as records.
// Give each match its own, also in deal and choose: with a reused seed, a replayed win beats even Expert every time.
//
// # Errors
//
// An unsuccessful request changes nothing, except that run keeps the actions it has already applied. The response has
// one of these types:
//
//	refused     the rules or the match forbid it; refusal gives the reason and any clause
//	unreadable  parse error; member (the field), line and column locate it
//	failed      any other error; code is a [Failure]
//
// Codes and reasons are stable. Messages and sentences are for people and may change.
//
// Error positions count from the start of the request. For a record passed as a string, the position is that of the
// string, and the message gives the line and column within it. A panic is reported as [ErrBroken], and the Border
// remains usable.
package border
