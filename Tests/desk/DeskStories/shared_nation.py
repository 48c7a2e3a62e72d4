"""The one nation of real processes in which all stories of flows (flow_*.py) play.

Each class of stories has persons and records of its own, and withdraws its publications.
"""

import atexit
import functools
import json
import unittest

from nation import Nation, chain, member, shipped

# Invoices of this region leave finance and the hub without an application.
FREE_REGION = "450000"


def of_free_region(invoice):
    return invoice.replace("<SupervisorAreaCode>460000", f"<SupervisorAreaCode>{FREE_REGION}")


def free_one_region(whole):
    """The sharing rules that need an application keep the regions of the shipped provinces."""
    for channel in whole["channels"]:
        for rule in [each for each in channel["grounds"] if each.get("onApplication")]:
            channel["grounds"].remove(rule)
            channel["grounds"] += [rule | {"region": region} for region in ("460000", "110000")]
            channel["grounds"].append(rule | {"region": FREE_REGION, "onApplication": False})


def add_province(whole, name, code):
    """A further province behind the hub. Its members have the ids of Beijing's, and no desk."""

    def twin(part, key, model):
        text = json.dumps(next(each for each in whole[part] if each[key] == model))
        whole[part].append(json.loads(text.replace("beijing", name).replace('"11', f'"{code}')))

    twin("chains", "name", "beijing")
    twin("routers", "name", "beijing-router")
    twin("channels", "id", "beijing-national")
    hub = next(each for each in whole["routers"] if each["chain"] == "national")
    hub["shares"].append({"channel": f"{name}-national", "member": "insurance"})
    chain(whole, name)["desks"] = []
    for entry in chain(whole, name)["participants"]["members"]:
        entry.pop("desk", None)
        entry.pop("flows", None)


class SharedNation(Nation):
    def __init__(self):
        whole = shipped()
        add_province(whole, "tianjin", 12)
        free_one_region(whole)
        # Finance competes with the provinces for an invoice.
        member(whole, "finance", "finance")["roles"].append("reimburser")
        # One treasurer works at the bureau's desk, and the other at a separate one.
        del member(whole, "beijing", "treasurer")["desk"]
        chain(whole, "beijing")["desks"].append("treasurer")
        super().__init__(whole)
        self.posts = {}

    def __enter__(self):
        super().__enter__()
        atexit.register(self.__exit__)
        for each in self.manifest["chains"]:
            for post in each["participants"]["members"]:
                if "desk" in post:
                    desk = self.desk(each["name"], post["desk"])
                    roles = ",".join([*post["roles"], "clerk", "opener"])
                    self.posts[each["name"], post["id"]] = desk.program(
                        f"system-{post['id']}", roles, "--post", post["id"]
                    )
        return self

    def desk(self, chain_name, name):
        return self.posts.get((chain_name, name)) or super().desk(chain_name, name)


@functools.cache
def running():
    return SharedNation().__enter__()


class Stories(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.nation = running()
        # A story that failed may have left processes killed.
        cls.nation.start()

    @classmethod
    def run_only(cls, chain_name, *flows):
        """Turns the bureau's other flows off for this class."""
        manager = cls.nation.desk(chain_name, "insurance").program(cls.__name__.lower(), "manager")
        shipped_flows = member(cls.nation.manifest, chain_name, "insurance")["flows"]
        manager.done("/v1/rules", {"flows": flows})
        cls.addClassCleanup(manager.done, "/v1/rules", {"flows": shipped_flows})

    @classmethod
    def withdraw_afterwards(cls, chain_name, *publications):
        """With two catalogues or policies in force, no application would be assessed."""
        for name in publications:
            cls.addClassCleanup(cls.nation.withdraw, chain_name, name)
