__version__ = "0.9.0"  # x-release-please-version
