"""`cg agent --count-requests` puts this file first on the PYTHONPATH of the service, so Python imports it at startup.

Every version of Python must be able to run it, so it has no annotations.
"""

import os
import sys

# Python 2 clears the variables of a module that is no longer referenced.
_this_module = sys.modules.pop(__name__)
_directory = os.path.dirname(__file__)

try:
    if sys.version_info >= (3, 10) and "CG_COUNTER_SOCKET" in os.environ:
        __import__("_config_guardian_counter._servers", fromlist=["watch_imports"]).watch_imports()
except Exception:
    # The service runs without a counter, and the agent warns about it.
    pass

sys.path[:] = [entry for entry in sys.path if entry != _directory]
# This imports the file that Python would have found otherwise. If there is none, Python ignores the ImportError.
__import__("sitecustomize")
