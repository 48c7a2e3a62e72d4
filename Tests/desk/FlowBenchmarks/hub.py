"""Counts a hub's requests for a packet, with real processes. Two of its provinces send packets.

Usage: YILIAN_PROGRAMS=FOLDER hub.py [PROVINCES...]
"""

import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent / "DeskStories"), str(HERE.parents[2] / "clients/python")]

from costs import Meter  # noqa: E402
from nation import Nation, shipped  # noqa: E402
from shared_nation import add_province  # noqa: E402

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
    for count in sys.argv[1:] or (2, 8, 14):
        measure(int(count))
