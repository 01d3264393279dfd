"""The scenarios that `run` starts, and their tools."""
