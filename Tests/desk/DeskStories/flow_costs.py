"""The requests that a nation's nodes answer for its flows. docs/performance.md has them."""

import unittest

from costs import WITHOUT_POSTS, Meter
from nation import Nation, shipped


class Idle(unittest.TestCase):
    def test_an_idle_nation_for_each_heartbeat(self):
        with Nation(shipped()) as nation:
            self.assertLessEqual(Meter(nation).idle.requests, 150)


class Work(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.meter = Meter(cls.enterClassContext(Nation(desks=WITHOUT_POSTS)))

    def test_a_packet_at_the_hub(self):
        self.assertLessEqual(self.meter.packets(4).by_chain["national"], 20)

    def test_an_invoice_in_bulk(self):
        self.assertLessEqual(self.meter.invoices(range(1, 301)).requests, 2)

    def test_an_invoice_at_two_a_second(self):
        self.assertLessEqual(self.meter.invoices(range(401, 421), pause=0.5).requests, 142)

    def test_an_application(self):
        self.assertLessEqual(self.meter.applications(8).requests, 477)
