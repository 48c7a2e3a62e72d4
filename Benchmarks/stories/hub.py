"""Counts a hub's requests for a packet, with real processes. Two of its provinces send packets.

usage: Benchmarks/story BUILD hub [PROVINCES…]      default: 2 8 14
"""

from arguments import counts
from costs import Meter
from nation import Nation, shipped
from shared_nation import add_province

# Region codes of further provinces. One machine runs at most 16 chains.
OTHERS = [12, 13, 14, 15, 21, 22, 23, 31, 32, 33, 34, 35]


def measure(provinces: int) -> None:
    whole = shipped()
    for code in OTHERS[: provinces - 2]:
        add_province(whole, f"province-{code}", code)
    with Nation(whole) as nation:
        meter = Meter(nation)
        packet = meter.packets(20, ("beijing", "hainan")).by_chain["national"]
        idle = meter.idle.by_chain["national"]
        print(f"{provinces} provinces: {packet:.1f} for a packet, {idle:.0f} for a heartbeat")


if __name__ == "__main__":
    for count in counts() or (2, 8, 14):
        measure(count)
