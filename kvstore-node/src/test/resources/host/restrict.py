"""Runs a command on a Linux for amd64 that refuses some features: restrict.py RESTRICTION... -- COMMAND...

call:NAME       this system call fails
option:NUMBER   this TCP option can be neither set nor read
linux:4.18      all system calls and TCP options that are newer than this kernel fail
file:PATH       this file is empty, as a container hides it
directory:PATH  this directory is an empty volume that reports no size
proc:subset     /proc shows only processes, as with systemd's ProcSubset=pid

The last three need their own namespaces for mounts and processes.
"""

import ctypes
import errno
import os
import struct
import subprocess
import sys

CALLS = {
    "madvise": 28,
    "sched_getaffinity": 204,
    "epoll_create": 213,
    "timerfd_create": 283,
    "getrandom": 318,
    "statx": 332,
    "rseq": 334,
}
SETSOCKOPT, GETSOCKOPT, IPPROTO_TCP = 54, 55, 6
FIRST_CALL_AFTER_4_18, FIRST_OPTION_AFTER_4_18 = 335, 37

# The instructions of a seccomp filter, and the offsets of the call's number and arguments.
LOAD, EQUAL, AT_LEAST, RETURN = 0x20, 0x15, 0x35, 0x06
NUMBER, SECOND, THIRD = 0, 24, 32
FAIL, ALLOW = 0x50000, 0x7FFF0000
PR_SET_SECCOMP, PR_SET_NO_NEW_PRIVS, FILTER = 22, 38, 2


def rule(error, *conditions):
    """Returns the instructions that fail a call if all conditions (offset, comparison, value) hold."""
    code = []
    for index, (offset, comparison, value) in enumerate(conditions):
        code += [(LOAD, 0, 0, offset), (comparison, 0, 2 * (len(conditions) - index) - 1, value)]
    return [*code, (RETURN, 0, 0, FAIL | error)]


def options(comparison, option):
    conditions = (SECOND, EQUAL, IPPROTO_TCP), (THIRD, comparison, option)
    return [
        instruction
        for call in (SETSOCKOPT, GETSOCKOPT)
        for instruction in rule(errno.ENOPROTOOPT, (NUMBER, EQUAL, call), *conditions)
    ]


def restrict(kind, value):
    """Applies a mount, or returns the instructions for the filter."""
    if kind == "call":
        return rule(errno.ENOSYS, (NUMBER, EQUAL, CALLS[value]))
    if kind == "option":
        return options(EQUAL, int(value))
    if (kind, value) == ("linux", "4.18"):
        calls = rule(errno.ENOSYS, (NUMBER, AT_LEAST, FIRST_CALL_AFTER_4_18))
        return calls + options(AT_LEAST, FIRST_OPTION_AFTER_4_18)
    path = value.replace("/proc/self/", f"/proc/{os.getpid()}/")
    mount = {
        "file": ["--bind", "/dev/null", path],
        "directory": ["-t", "tmpfs", "-o", "size=0", "none", path],
        "proc": ["-t", "proc", "-o", "subset=pid", "proc", "/proc"],
    }[kind]
    subprocess.run(["mount", *mount], check=True)
    return []


def main():
    end = sys.argv.index("--")
    words = sorted(sys.argv[1:end], key=lambda word: word != "proc:subset")  # it would cover the other mounts
    code = [instruction for word in words for instruction in restrict(*word.split(":", 1))]
    code.append((RETURN, 0, 0, ALLOW))
    program = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *instruction) for instruction in code))
    libc, word = ctypes.CDLL(None), ctypes.c_ulong
    assert libc.prctl(PR_SET_NO_NEW_PRIVS, word(1), word(0), word(0), word(0)) == 0
    assert libc.prctl(PR_SET_SECCOMP, word(FILTER), struct.pack("HP", len(code), ctypes.addressof(program))) == 0
    os.execvp(sys.argv[end + 1], sys.argv[end + 1 :])


main()
