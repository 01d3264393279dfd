"""Tests that `async for` and `async with` lose no change and leave no lease behind when they are canceled."""

import asyncio
import threading
from unittest import IsolatedAsyncioTestCase

from paxoskv import Compacted, LeaseLost, LockTimeout, opening
from test_failover import LIMIT
from test_following import WithStreams, put
from test_owners import WithOwners
from test_paxoskv import problem


async def begun(coroutine) -> asyncio.Task:
    task = asyncio.ensure_future(coroutine)
    await asyncio.sleep(0)
    return task


async def cancels(task: asyncio.Task) -> bool:
    task.cancel()
    await asyncio.wait([task], timeout=LIMIT)
    return task.cancelled()


class AsyncWatchTest(WithStreams, IsolatedAsyncioTestCase):
    async def test_a_read_that_is_canceled_before_or_after_its_change_arrives_leaves_it(self) -> None:
        async with opening(self.client.watch, prefix="") as watch:
            stream = self.stream()
            self.assertTrue(await cancels(await begun(watch.__anext__())))
            read = await begun(watch.__anext__())
            stream.emit(10, put("a"), put("b"))
            watch._reader.read_ahead().wait(LIMIT)
            self.assertTrue(await cancels(read))
            self.assertEqual(["a", "b"], [(await asyncio.wait_for(watch.__anext__(), LIMIT)).key for _ in "ab"])
        self.assertTrue(stream.ended.wait(LIMIT))

    async def test_a_loop_ends_with_an_error_or_a_close(self) -> None:
        async def read(watch) -> list:
            return [change async for change in watch]

        watch = self.client.watch("k")
        self.stream().wfile.write(b'event: problem\ndata: {"status": 410}\n\n')
        with self.assertRaises(Compacted):
            await read(watch)
        async with self.client.watch("k") as watch:
            loop = await begun(read(watch))
        self.assertEqual([], await asyncio.wait_for(loop, LIMIT))


class AsyncOwnerTest(WithOwners, IsolatedAsyncioTestCase):
    async def test_a_canceled_waiter_leaves_the_queue(self) -> None:
        self.answers["/locks/"] = problem(409, "locked")
        waiter = await begun(self.client.lock("job").__aenter__())
        self.until(lambda: self.requests("wait="))
        self.assertTrue(await cancels(waiter))
        self.until(lambda: self.requests("DELETE"))
        with self.assertRaises(LockTimeout):
            await self.client.lock("job", timeout=0).__aenter__()

    async def test_a_lock_that_arrives_with_the_cancellation_is_released(self) -> None:
        block = self.client.lock("job")
        waiter = await begun(block.__aenter__())
        self.until(lambda: self.requests("/kv?"))
        self.assertTrue(await cancels(waiter))
        self.until(lambda: self.requests("DELETE"))

    async def test_a_lease_that_arrives_after_the_cancellation_is_revoked(self) -> None:
        self.patch("_CLEANUP_SECONDS", 0)
        canceled = threading.Event()
        block = opening(lambda: canceled.wait(LIMIT) and self.client.lease())
        self.assertTrue(await cancels(await begun(block.__aenter__())))
        canceled.set()
        self.until(lambda: self.requests("DELETE"))

    async def test_a_canceled_exit_still_releases(self) -> None:
        for block in self.client.lock("job"), self.client.lease():
            held, before = await block.__aenter__(), self.requests("DELETE")
            self.assertTrue(held.is_held() and await cancels(await begun(block.__aexit__(None, None, None))))
            self.until(lambda before=before: self.requests("DELETE") > before)

    async def test_the_end_of_a_block_reports_a_loss_unless_it_has_an_exception(self) -> None:
        with self.assertRaises(LeaseLost):
            async with self.client.lock("job", ttl=2):
                self.now += 2
        with self.assertRaises(KeyError):
            async with self.client.lock("job", ttl=2):
                self.now += 2
                raise KeyError

    async def test_a_lock_decorates_functions_and_coroutines(self) -> None:
        self.patch("_Failover._patience", lambda _: LIMIT)

        def held() -> int:
            return self.requests("wait=") - self.requests("DELETE")

        async def held_later() -> int:
            return held()

        locked = self.client.lock("job")
        self.assertEqual([1, 1, 1, 0], [locked(held)(), locked(held)(), await locked(held_later)(), held()])
