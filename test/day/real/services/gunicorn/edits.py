"""The edits that the agent has passed as variables."""

import os

EFFECTS = ("harmless", "fails-requests", "breaks-start")
EDITS = {name: value for name, value in os.environ.items() if value in EFFECTS}
EDIT_LIST = ",".join(EDITS)
