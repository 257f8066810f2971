"""Typed, live configs that stay available during outages."""

from ._client import Binding, Client, SettableClient, Status, connect, from_values
from ._errors import ConfigError
from ._version import __version__

__all__ = ["Binding", "Client", "ConfigError", "SettableClient", "Status", "__version__", "connect", "from_values"]
