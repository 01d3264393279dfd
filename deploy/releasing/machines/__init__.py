"""Virtual machines with Debian's kernels, and the checks that check-kernels runs on them."""
