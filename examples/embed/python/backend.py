"""Builds the wheel for pip: the package and its library.

It needs nothing from an index. In a clone the library is built, with Go and a C compiler; a folder that c -out has written
has it.
"""

import base64
import hashlib
import os
import pathlib
import re
import struct
import subprocess
import sys
import sysconfig
import tempfile
import tomllib
import zipfile

here = pathlib.Path(__file__).resolve().parent
licenses = sorted((here / "licenses").glob("[!.]*"))
library = {"win32": "cardverse.dll", "darwin": "libcardverse.dylib"}.get(sys.platform, "libcardverse.so")
# pip accepts manylinux tags only on these architectures.
manylinux_machines = {"x86_64", "i686", "aarch64", "armv7l", "ppc64", "ppc64le", "s390x", "riscv64", "loongarch64"}


def build_wheel(wheel_directory, config_settings=None, metadata_directory=None):
    files = {f"cardverse/{path.name}": path.read_bytes() for path in sorted((here / "cardverse").glob("[!.]*")) if path.is_file()}
    return write_wheel(wheel_directory, files, "cardverse")


def build_editable(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return write_wheel(wheel_directory, {"cardverse.pth": os.fsencode(here) + b"\n"}, "cardverse.libs")


def platform_tag(binary: bytes) -> str:
    """Return the platform that a library needs. On Linux, that is the newest glibc version among its symbols."""
    tag = sysconfig.get_platform().replace("-", "_").replace(".", "_")
    if tag.startswith("macosx_"):
        return macos_tag(binary)
    if not tag.startswith("linux_"):
        return tag
    machine = tag.removeprefix("linux_")
    if binary.startswith(b"\x7fELF\x01"):  # a 32-bit library; sysconfig reports the kernel's architecture
        machine = {"x86_64": "i686", "aarch64": "armv7l", "armv8l": "armv7l"}.get(machine, machine)
    minors = [int(minor) for minor in re.findall(rb"\0GLIBC_2\.(\d+)", binary)]
    return f"manylinux_2_{max(17, *minors)}_{machine}" if minors and machine in manylinux_machines else f"linux_{machine}"


def macos_tag(binary: bytes) -> str:
    """Return the tag of a Mach-O library. Python's own platform may name an older system, or both architectures."""
    magic, cpu, commands = struct.unpack_from("<II8xI", binary)
    machine = {0x01000007: "x86_64", 0x0100000C: "arm64"}.get(cpu)
    if magic != 0xFEEDFACF or machine is None:
        raise SystemExit(f"{library} is not a library for either x86_64 or arm64: rebuild it for one architecture")
    offset, version = 32, (11, 0) if machine == "arm64" else (10, 9)
    for _ in range(commands):
        command, size = struct.unpack_from("<II", binary, offset)
        if field := {0x24: 8, 0x32: 12}.get(command):  # the minimum version in LC_VERSION_MIN_MACOSX and LC_BUILD_VERSION
            minor, major = struct.unpack_from("<xBH", binary, offset + field)
            version = max(version, (major, minor))
        offset += size
    major, minor = version
    return f"macosx_{major}_{minor if major < 11 else 0}_{machine}"  # from macOS 11 on, pip accepts only minor version 0


def write_wheel(wheel_directory: str, files: dict[str, bytes], library_directory: str) -> str:
    project = tomllib.loads((here / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    release = f"{project['name']}-{project['version']}"
    files[f"{library_directory}/{library}"] = binary = built()
    tag = "py3-none-" + platform_tag(binary)
    files |= {f"{release}.dist-info/licenses/{path.name}": path.read_bytes() for path in licenses}
    files[f"{release}.dist-info/METADATA"] = metadata(project).encode()
    files[f"{release}.dist-info/WHEEL"] = f"Wheel-Version: 1.0\nGenerator: cardverse\nRoot-Is-Purelib: false\nTag: {tag}\n".encode()
    record = f"{release}.dist-info/RECORD"
    lines = [f"{name},sha256={digest(data)},{len(data)}\n" for name, data in files.items()]
    files[record] = "".join([*lines, f"{record},,\n"]).encode()
    wheel = f"{release}-{tag}.whl"
    with zipfile.ZipFile(pathlib.Path(wheel_directory) / wheel, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data in files.items():
            archive.writestr(zipfile.ZipInfo(name, (1980, 1, 1, 0, 0, 0)), data, zipfile.ZIP_DEFLATED)
    return wheel


def build_sdist(sdist_directory, config_settings=None):
    raise RuntimeError("cardverse is built from a clone of its repository: there is no sdist, only a wheel")


def digest(data):
    return base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()


def metadata(project):
    lines = ["Metadata-Version: 2.4", *(f"{key}: {project[key.lower()]}" for key in ("Name", "Version"))]
    lines += [f"Summary: {project['description']}", f"License-Expression: {project['license']}"]
    lines += [f"Requires-Python: {project['requires-python']}", f"Project-URL: Source, {project['urls']['Source']}"]
    lines += [f"License-File: {path.name}" for path in licenses]
    for extra, needed in project["optional-dependencies"].items():
        lines += [f"Provides-Extra: {extra}", *(f'Requires-Dist: {package} ; extra == "{extra}"' for package in needed)]
    text = (here / project["readme"]).read_text(encoding="utf-8")
    return "\n".join([*lines, "Description-Content-Type: text/markdown", "", text])


def built():
    """Return the library."""
    if (here / library).exists():
        return (here / library).read_bytes()
    with tempfile.TemporaryDirectory() as folder:
        environment = {**os.environ, "CGO_ENABLED": "1"}
        try:
            subprocess.run(["go", "run", "../c", "-out", folder], cwd=here, env=environment, check=True)
        except FileNotFoundError:
            raise SystemExit("cardverse is built with Go and a C compiler: install Go from https://go.dev/dl/") from None
        return pathlib.Path(folder, library).read_bytes()
