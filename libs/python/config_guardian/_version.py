__version__ = "0.10.0"  # x-release-please-version
