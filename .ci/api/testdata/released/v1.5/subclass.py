"""A typed subclass that overrides every public method of Match."""

from typing import Any

from cardverse import Match

Document = dict[str, Any]


class Proxy(Match):
    def __init__(self, number: int) -> None:
        super().__init__(number)

    def run(self, most: int | None = None) -> str:
        return super().run(most)

    def view(self, seat: int, at: int | None = None) -> Document:
        return super().view(seat, at)

    def act(self, seat: int, action: Document, made: int | None = None) -> Document:
        return super().act(seat, action, made)

    def act_text(self, seat: int, text: str, made: int | None = None, language: str = "en") -> Document:
        return super().act_text(seat, text, made, language)

    def undo_to(self, at: int) -> Document:
        return super().undo_to(at)

    def undo(self, actions: int) -> Document:
        return super().undo(actions)

    def terminate(self, cause: str, seat: int | None = None) -> Document:
        return super().terminate(cause, seat)

    def update(self, seat: int, cursor: str = "", *, view: bool = False) -> Document:
        return super().update(seat, cursor, view=view)

    def observations(self, seat: int, start: int = 0) -> list[Document]:
        return super().observations(seat, start)

    def sentences(self, seat: int, start: int = 0, language: str = "en") -> list[str]:
        return super().sentences(seat, start, language)

    def hint(self, seat: int, against: str | None = None) -> list[Document]:
        return super().hint(seat, against)

    def record(self, *, binary: bool = False) -> str:
        return super().record(binary=binary)

    def close(self) -> None:
        super().close()


match: Match = Proxy(1)
