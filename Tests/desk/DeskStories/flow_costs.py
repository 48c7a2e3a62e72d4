"""The requests that a nation's nodes answer for its flows. Benchmarks/README.md has them."""

import unittest

from costs import WITHOUT_POSTS, Meter
from nation import Nation, shipped


class Costs(unittest.TestCase):
    def assert_counted(self, requests, most):
        self.assertGreater(
            requests, 0, "nothing was counted: does costs.REQUESTS match the metric?"
        )
        self.assertLessEqual(requests, most)


class Idle(Costs):
    def test_an_idle_nation_for_each_heartbeat(self):
        with Nation(shipped()) as nation:
            self.assert_counted(Meter(nation).idle.requests, 150)


class Work(Costs):
    @classmethod
    def setUpClass(cls):
        cls.meter = Meter(cls.enterClassContext(Nation(desks=WITHOUT_POSTS)))

    def test_a_packet_at_the_hub(self):
        self.assert_counted(self.meter.packets(4).by_chain["national"], 20)

    def test_an_invoice_in_bulk(self):
        self.assert_counted(self.meter.invoices(range(1, 301)).requests, 2)

    def test_an_invoice_at_two_a_second(self):
        self.assert_counted(self.meter.invoices(range(401, 421), pause=0.5).requests, 142)

    def test_an_application(self):
        self.assert_counted(self.meter.applications(8).requests, 477)
