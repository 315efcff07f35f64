"""Print the public API of the Python package in a directory, one fact per line (see main.go)."""

import ast
import json
import sys
from collections.abc import Iterator
from pathlib import Path


def is_public(name: str) -> bool:
    """Report whether callers may use a name. Special methods count, except the finalizer."""
    return not name.startswith("_") or (name.endswith("__") and name not in ("__all__", "__del__"))


def function_facts(name: str, args: ast.arguments) -> Iterator[str]:
    """Yield the position and default of each parameter, and the set of required parameters."""
    positional = [arg for arg in args.posonlyargs + args.args if arg.arg != "self"]
    defaults = [None] * (len(positional) - len(args.defaults)) + args.defaults + args.kw_defaults
    required = []
    for index, (arg, default) in enumerate(zip(positional + args.kwonlyargs, defaults, strict=True)):
        if index < len(positional):
            yield f"{name}({arg.arg}): position {index}"
        if arg not in args.posonlyargs:
            yield f"{name}({arg.arg}): keyword"
        if default is None:
            required.append(arg.arg)
        else:
            yield f"{name}({arg.arg}): default {ast.unparse(default)}"
    if args.kwarg:
        yield f"{name}: takes any keyword"
    yield f"{name}: needs {{{', '.join(sorted(required))}}}"


def class_facts(name: str, node: ast.ClassDef) -> Iterator[str]:
    """Yield the base classes, methods and attributes of a class."""
    yield f"{name}: class"
    for base in node.bases:
        yield f"{name}: extends {ast.unparse(base)}"
    yield from scope_facts(name, node.body)
    for child in ast.walk(node):
        match child:
            case ast.Attribute(ast.Name("self"), attribute, ast.Store()) if is_public(attribute):
                yield f"{name}.{attribute}: attribute"


def scope_facts(scope: str, body: list[ast.stmt]) -> Iterator[str]:
    """Yield the public definitions in the body of a module or class."""
    for node in body:
        match node:
            case ast.FunctionDef(name=name, decorator_list=[ast.Name("property")]) if is_public(name):
                yield f"{scope}.{name}: attribute"
            case ast.FunctionDef(name=name, args=args) if is_public(name):
                yield from function_facts(f"{scope}.{name}", args)
            case ast.ClassDef(name=name) if is_public(name):
                yield from class_facts(f"{scope}.{name}", node)
            case ast.Assign([ast.Name("__all__")], value):
                yield from (f"{scope}.{name}: exported" for name in ast.literal_eval(value))
            case ast.Assign([ast.Name(name)]) | ast.AnnAssign(ast.Name(name)) if is_public(name):
                yield f"{scope}.{name}: attribute"


def module_facts(name: str, tree: ast.Module) -> Iterator[str]:
    """Yield the definitions and command-line options of a module."""
    yield from scope_facts(name, tree.body)
    for node in ast.walk(tree):
        match node:
            case ast.Call(ast.Attribute(attr="add_argument"), [ast.Constant(str(option)), *_]):
                yield f"{name} {option}: option"


def layout_facts(path: Path) -> Iterator[str]:
    """Yield the layout of the observation arrays, on which trained networks depend."""
    for game, shapes in json.loads(path.read_text(encoding="utf-8")).items():
        for shape in shapes:
            fields = " ".join(f"{field['name']}[{field['size']}]" for field in shape["fields"])
            yield f"Shape({game}, {shape['seats']}): {shape['actions']} actions, {fields}"


def package_facts(package: Path) -> Iterator[str]:
    """Yield the facts of all public modules."""
    yield from layout_facts(package / "shapes.json")
    for path in package.glob("[!.]*.py"):
        if is_public(path.stem):
            name = f"{package.name}.{path.stem}".removesuffix(".__init__")
            yield from module_facts(name, ast.parse(path.read_bytes()))


if __name__ == "__main__":
    print(*package_facts(Path(sys.argv[1])), sep="\n")
