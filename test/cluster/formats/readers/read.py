# Usage: read.py dotenv|yaml|toml. See real-readers.ts for the protocol.
import base64
import io
import json
import sys

import dotenv
import tomllib
import yaml


def plain(value):
    """Marks the keys that JSON would otherwise turn into strings."""
    if isinstance(value, dict):
        return {name if isinstance(name, str) else f"key {name!r}": plain(field) for name, field in value.items()}
    return [plain(item) for item in value] if isinstance(value, list) else value


read = {
    # Like open(), the wrapper translates line ends.
    "dotenv": lambda file: dotenv.dotenv_values(stream=io.TextIOWrapper(file, encoding="utf-8")),
    "yaml": yaml.safe_load,
    "toml": tomllib.load,
}[sys.argv[1]]

for line in sys.stdin:
    try:
        print(json.dumps(plain(read(io.BytesIO(base64.b64decode(line)))), default=repr, allow_nan=False))
    except Exception as error:
        print(json.dumps(f"error: {error}"))
