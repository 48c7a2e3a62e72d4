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

# The region codes of the provinces beside Beijing and Hainan.
OTHERS = [
    code
    for first, last in ((12, 15), (21, 23), (31, 37), (41, 45), (50, 54), (61, 65))
    for code in range(first, last + 1)
]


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
    for count in sys.argv[1:] or (2, 8, 31):
        measure(int(count))
