"""Calls the client as each line of the input says, and prints a line of JSON. Argument: GENESIS"""
import itertools
import json
import os
import pathlib
import re
import sys

from yilian import Desk, NotProven, Refused, Unanswered, Verifier

verifier = Verifier(pathlib.Path(sys.argv[1]).read_bytes())
for line in sys.stdin:
    try:
        match json.loads(line):
            case "connect", url, token, age, description:
                desk = Desk(url, token, verifier, age_max_seconds=age, description=description)
                result = None
            case "connect", url, token, age, description, region:
                desk = Desk(
                    url, token, verifier, age_max_seconds=age, description=description, region=region)
                result = None
            case "protect", url, host:
                desk = Desk(url, "any", verifier, protected_hosts=[host])
                result = None
            case "record", kind, file, parameters:
                result = desk.record(kind, bytes.fromhex(file), parameters)
            case "follow", parameters, count:
                result = []
                try:
                    for event in itertools.islice(desk.routes.events(parameters), count):
                        result.append(event)
                except Unanswered as error:
                    result.append(f"UNANSWERED {error.last_event_id}")
            case "route", "events", parameters:
                result = next(desk.routes.events(parameters))
            case "route", name, *arguments:
                values = [bytes(value) if isinstance(value, list) else value for value in arguments]
                result = getattr(desk.routes, re.sub("(?=[A-Z])", "_", name).lower())(*values)
            case "routes",:
                result = [re.sub("_(.)", lambda m: m[1].upper(), name) for name in dir(desk.routes) if name[0] != "_"]
            case method, *arguments:
                result = getattr(desk, method)(*arguments)
    except NotProven as error:
        result = error.fault.name
    except Refused as error:
        result = f"{error.status} {error.code} {error.field}"
    except Unanswered:
        result = "UNANSWERED"
    except ValueError:
        result = "MISUSED"
    if "ONLY_ERRORS" in os.environ and not isinstance(result, str):
        result = None
    print(json.dumps(result, default=lambda x: x.hex() if type(x) is bytes else vars(x)), flush=True)
