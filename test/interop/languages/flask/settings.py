"""Loads the file that the agent keeps up to date. Run it to check that file."""

import json
from pathlib import Path

_config = json.loads(Path("greeting.json").read_bytes())

TEXT: str = _config["text"]
# These two let you try a bad change.
DELAY_MS: int = int(_config.get("delayMs", 0))
FAIL_PERCENT: int = int(_config.get("failPercent", 0))
