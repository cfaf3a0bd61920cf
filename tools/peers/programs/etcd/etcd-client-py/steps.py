import asyncio
import re

from etcd_client import Client, ClientError, Compare, CompareOp, CondVar, ConnectOptions, EtcdLockOption, Txn, TxnOp


class Steps:
    """The steps in their order. Each returns what its user saw."""

    def __init__(self, endpoints):
        self._client = Client(endpoints)
        self._held = []
        self._etcd = None

    async def keys(self):
        async with self._client.connect() as etcd:
            for key in ["/testdir", "/testdir/1", "/testdir/2", "/testdir/2/3"]:
                await etcd.put(key.encode(), f"of {key}".encode())
            pairs = [[text(part) for part in pair] for pair in await etcd.get_prefix(b"/testdir")]
            await etcd.delete(b"/testdir/1")
            missing = await etcd.get(b"/testdir/1")
            left = [text(key) for key in await etcd.keys_prefix(b"/testdir")]
            await etcd.delete_prefix(b"/testdir/")
            return [pairs, missing, left, len(await etcd.keys_prefix(b"/testdir"))]

    async def transactions(self):
        async with self._client.connect() as etcd:
            await etcd.put(b"cmpkey1", b"foo")
            await etcd.put(b"cmpkey2", b"baz")
            answers = []
            for _ in range(2):
                txn = Txn().when([Compare.value(b"cmpkey1", CompareOp.EQUAL, b"foo"), Compare.value(b"cmpkey2", CompareOp.GREATER, b"bar")])
                txn = txn.and_then([TxnOp.get(b"cmpkey1"), TxnOp.put(b"cmpkey1", b"new")]).or_else([TxnOp.delete(b"cmpkey2")])
                response = await etcd.txn(txn)
                # Its only way to the answers inside is to print them.
                answers += [response.succeeded(), re.sub(r"(cluster_id|member_id|raft_term): \d+", r"\1", repr(response))]
            return answers

    async def watch(self):
        async with self._client.connect() as watching, self._client.connect() as etcd:
            ready = CondVar()
            seen = []

            async def watch():
                async for event in watching.watch_prefix(b"/watched", ready_event=ready):
                    seen.append([repr(event.event), text(event.key), text(event.value)])
                    if len(seen) == 6:
                        return

            watcher = asyncio.create_task(watch())
            await ready.wait()
            for count in range(5):
                await etcd.put(f"/watched/{count % 2}".encode(), str(count).encode())
            await etcd.delete(b"/watched/0")
            await asyncio.wait_for(watcher, 20)
            return seen

    async def lock(self):
        order = []

        async def enter(name, **options):
            async with self._client.with_lock(EtcdLockOption(lock_name=b"foolock", **options)) as etcd:
                order.append(f"{name} in")
                await etcd.put(b"inside", name.encode())
                if name == "first":
                    order.append(await refusal(enter("hasty", timeout=0.5)))
                order.append(f"{name} out")

        await enter("first", ttl=60)
        await asyncio.gather(*(enter("other", timeout=20) for _ in range(3)))
        return order

    async def users(self):
        options = ConnectOptions().with_user("nobody", "secret")

        async def enter():
            async with self._client.connect(options):
                pass

        return await refusal(enter())

    async def hold(self):
        """Takes a lock and leaves a connection open, for both have to outlive the member that led."""
        self._held = [self._client.with_lock(EtcdLockOption(lock_name=b"held", ttl=60)), self._client.connect()]
        _, self._etcd = [await each.__aenter__() for each in self._held]
        await self._etcd.put(b"h/1", b"before")

    async def go_on(self):
        await again(lambda: self._etcd.put(b"h/2", b"after"))
        pairs = [[text(part) for part in pair] for pair in await again(lambda: self._etcd.get_prefix(b"h/"))]
        locked = len(await again(lambda: self._etcd.keys_prefix(b"held/")))
        for each in self._held:
            await again(lambda: each.__aexit__(None, None, None))
        return [pairs, locked]


async def again(call):
    """This client repeats nothing by itself."""
    for _ in range(100):
        try:
            return await call()
        except ClientError as failure:
            last = failure
            await asyncio.sleep(0.1)
    raise last


async def refusal(call):
    try:
        await call
        return "done"
    except ClientError as failure:
        return f"{type(failure).__name__}: {failure}"


def text(characters):
    return bytes(characters).decode()
