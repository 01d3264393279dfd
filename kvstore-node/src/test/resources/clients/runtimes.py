"""Runs application.py in the runtime that the first argument names. Forked workers inherit a client and a copy."""

import importlib
import os
import signal
import sys
from collections.abc import Callable


def in_gunicorn(serve: Callable[[], None]) -> None:
    """Serves in a gevent worker, as under `gunicorn --preload`."""
    import gevent
    from gunicorn.app.base import BaseApplication

    master = os.getpid()

    def work() -> None:
        serve()
        os.kill(master, signal.SIGTERM)

    class Server(BaseApplication):
        def load_config(self) -> None:
            self.cfg.set("bind", "127.0.0.1:0")
            self.cfg.set("control_socket_disable", True)
            self.cfg.set("worker_class", "gevent")
            self.cfg.set("post_worker_init", lambda worker: gevent.spawn(work))

        def load(self) -> object:
            return lambda environment, respond: []

    Server().run()


def in_process(serve: Callable[[], None]) -> None:
    import multiprocessing

    worker = multiprocessing.get_context("fork").Process(target=serve)
    worker.start()
    worker.join()
    sys.exit(worker.exitcode)


def main() -> None:
    runtime = sys.argv.pop(1)
    if runtime in ("gevent", "gunicorn"):
        importlib.import_module("gevent.monkey").patch_all()
    elif runtime == "eventlet":
        os.environ["EVENTLET_NO_GREENDNS"] = "yes"  # its resolver finds only one address of a name in /etc/hosts
        importlib.import_module("eventlet").monkey_patch()
    import application

    client, tasks = application.connect(), os.dup(sys.stdin.fileno())
    if fork := {"gunicorn": in_gunicorn, "multiprocessing": in_process}.get(runtime):
        application.COPIES.append(client.copy(""))
        fork(lambda: application.serve(client, tasks))
    else:
        application.serve(client, tasks)


if __name__ == "__main__":
    main()
