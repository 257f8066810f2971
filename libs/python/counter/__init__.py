"""The request counter that `cg agent --count-requests` loads into a Python service. It is not part of the SDK."""
