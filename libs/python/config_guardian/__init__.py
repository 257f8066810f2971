"""Typed, live configs that stay available during outages."""

from ._client import Binding, Client, SettableClient, Status, connect, from_values
from ._errors import ConfigError

__all__ = ["Binding", "Client", "ConfigError", "SettableClient", "Status", "connect", "from_values"]
