"""What making and continuing the nation of 4491669e share.

It has all the work of `nation_3_steps.py`. Hainan, finance and the hub have the five safeguards with
which they began. Beijing has turned all nine on. Hainan also has:

    a plan for points   of 2025, with its value, and one hospital's stays, groups and a finding
    September 2025      its claim and adjustment are in a batch that is approved, but not ordered
    the year 2025       the hospital has confirmed its statement, and the clearing is reviewed
    two stations        with a user each; the first has proposed to move a resident to the second

The figures are those of docs/guides/points.md in that release.
"""

from nation import call

HOSPITAL = "H46010000012"
HOSPITAL_ACCOUNT = "9900000000000312"
PLAN = "460100:DRG2025"
SEPTEMBER = "/v1/months/202509"
SEPTEMBER_BATCH = "460000:SEPTEMBER"
YEAR = "/v1/months/2025"
STATIONS = ["C001", "C002"]
MOVING = "990101198001010110"
STAYING = "990101198001010129"


def residents(station):
    """The persons whom the station's user finds."""
    return [
        person
        for person in (MOVING, STAYING)
        if call(f"hainan/{station}", "/v1/persons", {"person": person})[0] == 200
    ]
