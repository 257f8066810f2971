import re
import tomllib
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[1]


def find_bundled_modules() -> set[str]:
    """Returns the SDK's modules that scripts/bundle-counters.mjs copies into the request counter."""
    names: set[str] = set()
    unread = [ROOT / "counter/_counter.py"]
    while unread:
        imported = set(re.findall(r"^from (?:config_guardian)?\.(\w+) import", unread.pop().read_text(), re.MULTILINE))
        unread += [ROOT / f"config_guardian/{name}.py" for name in imported - names]
        names |= imported
    return names


class CounterTest(unittest.TestCase):
    def test_ruff_keeps_every_module_of_the_counter_valid_for_python_3_10(self) -> None:
        targets = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["ruff"]["per-file-target-version"]
        pattern = "config_guardian/{" + ",".join(sorted(find_bundled_modules())) + "}.py"
        self.assertEqual(targets.get(pattern), "py310", f"Set the target of {pattern} in pyproject.toml.")
