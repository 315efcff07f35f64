"""The wheel and an editable install. Run it in a directory written by the c command."""

import pathlib
import re
import runpy
import struct
import subprocess
import sys
import tempfile
import unittest
import zipfile
from unittest import mock

from pip._vendor.packaging.tags import mac_platforms

SOURCE = pathlib.Path(__file__).resolve().parents[1]


def run(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def platform_tag(platform: str, binary: bytes) -> str:
    backend = runpy.run_path(str(SOURCE / "backend.py"))
    with mock.patch("sysconfig.get_platform", return_value=platform):
        return backend["platform_tag"](binary)


def mach_o(machine: str, major: int, minor: int) -> bytes:
    """Return the header of a library with LC_UUID and the load command that has its minimum macOS version."""
    cpu, version = {"x86_64": 0x01000007, "arm64": 0x0100000C}[machine], major << 16 | minor << 8 | 1
    command = (0x24, 16, version, 26 << 16) if (major, minor) < (10, 14) else (0x32, 24, 1, version, 26 << 16, 0)
    commands = struct.pack(f"<II16x{len(command)}I", 0x1B, 24, *command)
    return struct.pack("<8I", 0xFEEDFACF, cpu, 0, 6, 2, len(commands), 0, 0) + commands


class Tags(unittest.TestCase):
    def test_macos(self) -> None:
        for platform, machine, version, want in (
            ("macosx-14.4-arm64", "arm64", (14, 4), "macosx_14_0_arm64"),
            ("macosx-15-arm64", "arm64", (15, 0), "macosx_15_0_arm64"),
            ("macosx-11.1-x86_64", "x86_64", (11, 1), "macosx_11_0_x86_64"),
            ("macosx-10.9-x86_64", "x86_64", (10, 13), "macosx_10_13_x86_64"),
            ("macosx-10.9-x86_64", "x86_64", (10, 15), "macosx_10_15_x86_64"),
            ("macosx-10.13-universal2", "arm64", (26, 1), "macosx_26_0_arm64"),
            ("macosx-10.13-universal2", "x86_64", (13, 0), "macosx_13_0_x86_64"),
            ("macosx-10.9-arm64", "arm64", (10, 9), "macosx_11_0_arm64"),
        ):
            self.assertEqual(platform_tag(platform, mach_o(machine, *version)), want)
            self.assertIn(want, mac_platforms((26, 1), machine))
        self.assertRaisesRegex(SystemExit, "one architecture", platform_tag, "macosx-14.0-arm64", b"\xca\xfe\xba\xbe" * 8)

    def test_other_systems(self) -> None:
        elf32, elf64, glibc = b"\x7fELF\x01", b"\x7fELF\x02", b"\0GLIBC_2.4\0GLIBC_2.34\0"
        for platform, binary, want in (
            ("linux-x86_64", elf64 + glibc, "manylinux_2_34_x86_64"),
            ("linux-x86_64", elf64 + b"\0GLIBC_2.4\0", "manylinux_2_17_x86_64"),
            ("linux-x86_64", elf64, "linux_x86_64"),
            ("linux-x86_64", elf32 + glibc, "manylinux_2_34_i686"),
            ("linux-aarch64", elf64 + glibc, "manylinux_2_34_aarch64"),
            ("linux-aarch64", elf32 + glibc, "manylinux_2_34_armv7l"),
            ("linux-armv6l", elf32 + glibc, "linux_armv6l"),
            ("linux-mips64", elf64 + glibc, "linux_mips64"),
            ("win-amd64", b"MZ", "win_amd64"),
            ("win-arm64", b"MZ", "win_arm64"),
        ):
            self.assertEqual(platform_tag(platform, binary), want)


class Packaging(unittest.TestCase):
    def test_wheel(self):
        with tempfile.TemporaryDirectory() as folder:
            run(sys.executable, "-m", "pip", "wheel", "--no-index", "-w", folder, ".")
            (wheel,) = pathlib.Path(folder).iterdir()
            with zipfile.ZipFile(wheel) as archive:
                self.assertEqual(re.findall(r"dist-info/licenses/(\S+)", " ".join(archive.namelist())), ["LICENSE", "LICENSE-Go"])
            if sys.platform == "linux":
                needed = max(map(int, re.findall(r"GLIBC_2\.(\d+)", run("objdump", "-p", "libcardverse.so"))))
                self.assertIn(f"-manylinux_2_{max(needed, 17)}_", wheel.name)

    def test_editable(self):
        with tempfile.TemporaryDirectory() as folder:
            run(sys.executable, "-m", "venv", "--without-pip", folder)
            python = pathlib.Path(folder, "Scripts/python.exe" if sys.platform == "win32" else "bin/python")
            run(sys.executable, "-B", "-m", "pip", "--python", python, "install", "--no-index", "-e", SOURCE)
            output = run(python, "-IB", "-c", "import cardverse; print(cardverse.ask(type='about')['type'], cardverse.__file__)")
            self.assertEqual(output, f"about {SOURCE / 'cardverse/__init__.py'}\n")


if __name__ == "__main__":
    unittest.main()
