"""Runs programs that use the SDK in real processes, against a scripted node."""

import os
import signal
import subprocess
import sys
import unittest
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from textwrap import dedent

from .scripted_node import TIMEOUT, ScriptedNode

PRELUDE = """
import multiprocessing, os, signal, sys, time
from config_guardian import connect, _session
from tests.scripted_node import until
# A busy machine must not cut the start or the goodbye short.
_session.MAX_CANDIDATE_WAIT = _session.CLOSE_TIMEOUT = 30
Process = multiprocessing.get_context("fork").Process
"""
# The guide gives this line to plain scripts.
EXIT_ON_SIGTERM = "signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))"


class ProcessCase(unittest.TestCase):
    def setUp(self) -> None:
        self.node = ScriptedNode()
        self.addCleanup(self.node.stop)
        directory = TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)
        self.env = {
            **os.environ,
            "CG_URL": self.node.url,
            "CG_API_KEY": "cfg_test",
            "CG_APP": "shop",
            "PYTHONPATH": os.pathsep.join([directory.name, str(Path(__file__).parents[1])]),
        }

    def write_module(self, name: str, source: str) -> None:
        (self.directory / f"{name}.py").write_text(PRELUDE + dedent(source))

    def start(self, script: str) -> subprocess.Popen[str]:
        self.write_module("script", script)
        return self.start_command(sys.executable, "script.py")

    def start_command(self, *command: str) -> subprocess.Popen[str]:
        process = subprocess.Popen(
            command,
            cwd=self.directory,
            env=self.env,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        self.addCleanup(self._kill_with_children, process)
        return process

    def wait_for_line(self, process: subprocess.Popen[str]) -> None:
        assert process.stdout
        self.assertTrue(process.stdout.readline(), "The process ended early.")

    def finish(self, process: subprocess.Popen[str], code: int = 0, timeout: float = TIMEOUT) -> str:
        """Returns what the process wrote to stdout and stderr."""
        output, errors = process.communicate(timeout=timeout)
        self.assertEqual(process.returncode, code, errors)
        return output + errors

    def _kill_with_children(self, process: subprocess.Popen[str]) -> None:
        with process, suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
