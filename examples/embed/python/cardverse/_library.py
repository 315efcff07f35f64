"""The library with the engine: loaded at the first call in each process, and shared by all modules of the package."""

import ctypes
import json
import os
import pathlib
import platform
import sys
import threading
from concurrent import futures

_here = pathlib.Path(__file__).resolve().parent
_name = {"win32": "cardverse.dll", "darwin": "libcardverse.dylib"}.get(sys.platform, "libcardverse.so")
_lock = threading.Lock()
_loaded = None
_process = None  # the process that has loaded it


class ForkError(RuntimeError):
    """This process was forked from one that has played, and the engine does not survive that."""


def library():
    """Return the library, and load it if this is the first call."""
    if _process == os.getpid():
        return _loaded
    return _load()


def _load():
    global _loaded, _process
    if _process is not None:
        raise ForkError(
            "cardverse cannot run in a process forked after the library was loaded. Start processes with "
            'multiprocessing.get_context("spawn") (Gymnasium: AsyncVectorEnv(..., context="spawn")), or make no '
            "cardverse calls before forking"
        )
    with _lock:
        if _process is None:
            loaded = _open()
            for name, result, arguments in _functions:
                function = getattr(loaded, name)
                function.restype, function.argtypes = result, arguments
            _loaded, _process = loaded, os.getpid()
    return _loaded


def _open():
    editable = (pathlib.Path(entry, "cardverse.libs") for entry in sys.path if os.path.isdir(os.path.join(entry, "cardverse.libs")))
    for folder in (_here, _here.parent, *editable):  # in a package that is installed, and in a folder that c -out has written
        if (folder / _name).exists():
            break
    try:
        return ctypes.CDLL(str(folder / _name))
    except OSError as error:
        if sys.platform == "linux" and platform.libc_ver()[0] != "glibc":
            error = "glibc is required (Debian, Ubuntu, Fedora); musl (Alpine) is not supported"
        raise ImportError(f"cardverse cannot load its library {folder / _name}: {error}") from None


class Arrays(ctypes.Structure):
    """cardverse_arrays of cardverse.h."""

    _fields_ = [(name, ctypes.c_void_p) for name in ("observations", "masks", "seats", "rewards", "over", "final")]


# Answers are pointers and not c_char_p, which would lose what is to be freed.
_functions = [
    ("cardverse_call", ctypes.c_void_p, [ctypes.c_char_p]),
    ("cardverse_free", None, [ctypes.c_void_p]),
    ("cardverse_internal_reduce", ctypes.c_int32, [ctypes.c_int32, ctypes.c_int32, ctypes.c_char_p, ctypes.c_void_p]),
    ("cardverse_train", ctypes.c_void_p, [ctypes.c_char_p]),
    ("cardverse_look", ctypes.c_void_p, [ctypes.c_int64, ctypes.c_void_p]),
    ("cardverse_step", ctypes.c_void_p, [ctypes.c_int64, ctypes.c_void_p, ctypes.c_void_p]),
    ("cardverse_sample", ctypes.c_void_p, [ctypes.c_int64, ctypes.c_void_p]),
    ("cardverse_observe", ctypes.c_void_p, [ctypes.c_int64, ctypes.c_int32, ctypes.c_int32, ctypes.c_void_p]),
]


def _plain(value: object) -> object:
    if not hasattr(value, "tolist"):
        raise TypeError(f"cannot send a {type(value).__name__} to the engine")
    return value.tolist()


_encoder = json.JSONEncoder(default=_plain)


def encode(request: dict) -> bytes:
    """Return a request as JSON. NumPy scalars and arrays become their Python values."""
    return _encoder.encode({"v": 1, **request}).encode()


def take(answer):
    """Return the bytes of an answer, and free it."""
    try:
        return ctypes.string_at(answer)
    finally:
        _loaded.cardverse_free(answer)


def patiently(call, stop):
    """Return call(), which can take long. Signals are served meanwhile: if one raises, stop() ends the call early.

    Python runs the handlers of signals in the main thread, between two instructions, so a call from there waits in another one.
    """
    if threading.current_thread() is not threading.main_thread():
        return call()
    answer, stopped = futures.Future(), False

    def work():
        try:
            answer.set_result(None if stopped else call())
        except BaseException as error:
            answer.set_exception(error)

    worker = threading.Thread(target=work, name="cardverse")
    try:
        worker.start()
        while not answer.done():  # the system can give a signal to another thread, which does not wake this one
            futures.wait([answer], 0.1)
    except BaseException:
        stopped = True
        while worker.ident is not None and not answer.done():
            stop()  # again and again: the call may not have begun
            futures.wait([answer], 0.02)
        raise
    return answer.result()
