"""The libraries' stream of events over a desk's restart, a broken line and a desk that stays away."""

import http.server
import json
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

import test_clients
from world import World, base_port

REFUSAL = {"code": "desk.some", "field": "", "value": "", "remedy": ""}


def setUpModule():
    global world
    world = World("--desks", "finance")
    unittest.addModuleCleanup(world.end)
    # Java's classes are compiled beside this network.
    test_clients.world = world
    test_clients.Java.command.cache_clear()
    unittest.addModuleCleanup(test_clients.Java.command.cache_clear)
    world.start()


def event(number):
    return f'id: {number}\ndata: {{"position": {number}}}\n\n'


def problem(status):
    return f"event: problem\ndata: {json.dumps(REFUSAL | {'status': status})}\n\n"


class Scripted(http.server.BaseHTTPRequestHandler):
    """Gives each token the server's `answers` in turn, and the last one from then on."""

    def do_GET(self):
        asked = self.server.asked.setdefault(self.headers["authorization"], [])
        answer = self.server.answers[min(len(asked), len(self.server.answers) - 1)]
        asked.append(self.headers["last-event-id"])
        self.send_response(502 if answer is None else 200)
        self.end_headers()
        # A slow line cuts frames anywhere.
        for start in range(0, len(answer or ""), 7):
            self.wfile.write(answer[start : start + 7].encode())
            time.sleep(0.002)

    def log_message(self, *_):
        pass


class Streams(unittest.TestCase):
    def follow(self, url, token, parameters, count, meanwhile=lambda: None):
        """Returns what each language has seen. They follow at the same time."""
        calls = dict(test_clients.clients(self, world.folder / "genesis.json"))
        for language, call in calls.items():
            call("connect", url, token or language, 300, None)
        with ThreadPoolExecutor(len(calls)) as pool:
            followers = [pool.submit(call, "follow", parameters, count) for call in calls.values()]
            meanwhile()
            return [follower.result() for follower in followers]

    def scripted(self, answers, parameters, count):
        """Returns the positions that all have seen, and the ids that all have sent."""
        server = http.server.ThreadingHTTPServer(("127.0.0.1", base_port()), Scripted)
        self.enterContext(server)
        server.answers = answers
        server.asked = {}
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        seen = self.follow(f"http://127.0.0.1:{server.server_port}", None, parameters, count)
        asked = list(server.asked.values())
        self.assertEqual((seen, asked), (seen[:1] * 3, asked[:1] * 3))
        return seen[0], asked[0]

    def test_no_event_is_lost_or_repeated_over_restarts(self):
        desk = world.desk("finance")
        keys = []

        def record():
            key, file = test_clients.new_invoice()
            (world.folder / "invoice.xml").write_bytes(file)
            world.yilian("invoice", "import", world.folder / "invoice.xml")
            keys.append(key)

        def restarts():
            record()
            time.sleep(3)
            desk.kill()
            record()
            world.start()
            record()
            world.yilian("network", "stop")
            world.start()
            record()

        parameters = {"from": 0, "kind": "invoice", "operation": "putBlue"}
        seen = self.follow(desk.url, desk.token, parameters, 4, restarts)
        self.assertEqual([[one["key"] for one in events] for events in seen], [keys] * 3)
        later = self.follow(desk.url, desk.token, parameters | {"lastEventId": seen[0][1]["id"]}, 2)
        self.assertEqual([[one["key"] for one in events] for events in later], [keys[2:]] * 3)
        refused = self.follow(desk.url, desk.token, {"lastEventId": "none"}, 1)
        self.assertEqual(refused, ["400 request.invalid Last-Event-ID"] * 3)

    def test_a_cut_event_is_asked_for_again_and_a_heartbeat_holds_the_place(self):
        answers = [
            ":\nid: 4\n\n",
            event(5) + event(6)[:-1],
            None,
            (event(6) + problem(503)).replace("\n", "\r\n"),
            event(7),
        ]
        seen, asked = self.scripted(answers, {}, 3)
        self.assertEqual(seen, [{"position": number, "id": str(number)} for number in (5, 6, 7)])
        self.assertEqual(asked, [None, "4", "5", "5", "6"])

    def test_a_refusal_within_the_stream_is_raised(self):
        seen, asked = self.scripted([event(5) + problem(401)], {}, 2)
        self.assertEqual((seen, asked), ("401 desk.some ", [None]))

    def test_a_desk_that_keeps_failing_is_reported_with_the_place_to_go_on(self):
        seen, asked = self.scripted([event(5), ":\nid: 5\n\n" + problem(503)], {}, 2)
        self.assertEqual(seen, [{"position": 5, "id": "5"}, "UNANSWERED 5"])
        self.assertEqual(asked, [None] + ["5"] * 8)
