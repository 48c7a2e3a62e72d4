"""A line that delays requests, and counts how many of them wait for each other."""

import asyncio
import re
import threading

DELAY_SECONDS = 0.03
REQUEST = re.compile(rb"(GET|POST) /")
# Running programs ask these all the time, and no job waits for them.
BACKGROUND = re.compile(rb"\w+ /(v1/status|v1/log/pages|readyz|healthz|metrics)")


class Line:
    """`trips` is the longest row of requests of which each began after the one before had its
    answer. The delay makes requests that are sent together overlap."""

    def __init__(self, port: int) -> None:
        self.target = port
        self.delay = 0.0
        self.trips = 0
        loop = asyncio.new_event_loop()
        server = loop.run_until_complete(asyncio.start_server(self.connect, "127.0.0.1", 0))
        self.port: int = server.sockets[0].getsockname()[1]
        self.url = f"http://127.0.0.1:{self.port}"
        threading.Thread(target=loop.run_forever, daemon=True).start()

    async def connect(self, near: asyncio.StreamReader, back: asyncio.StreamWriter) -> None:
        try:
            far, onward = await asyncio.open_connection("127.0.0.1", self.target)
        except OSError:
            return back.close()
        place = 0

        async def ask() -> None:
            nonlocal place
            while data := await near.read(1 << 20):
                if REQUEST.match(data) and not BACKGROUND.match(data):
                    place = self.trips + 1
                    await asyncio.sleep(self.delay)
                onward.write(data)
                await onward.drain()

        async def answer() -> None:
            nonlocal place
            while data := await far.read(1 << 20):
                self.trips = max(self.trips, place)
                place = 0
                back.write(data)
                await back.drain()

        tasks = [asyncio.create_task(ask()), asyncio.create_task(answer())]
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        back.close()
        onward.close()
