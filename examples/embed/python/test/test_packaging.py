"""The wheel and an editable install. Run it in a directory written by the c command."""

import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
import zipfile

SOURCE = pathlib.Path(__file__).resolve().parents[1]


def run(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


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
