"""The parts of scale-check."""
