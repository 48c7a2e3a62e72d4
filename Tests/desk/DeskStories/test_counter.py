"""A claim at the counter of a bureau's desk, with careless and with dishonest requests."""

import concurrent.futures
import unittest

import applicants
import nation
from applicants import GRANTED_FEN
from waiting import eventually
from world import Desk

PAYEE = {"holder": "周伟", "account": "6217000010012345678"}


class Counter(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        """Hainan alone, which records its invoices itself."""
        hainan = nation.chain(nation.shipped(), "hainan")
        hainan["desks"] = ["insurance"]
        for member in hainan["participants"]["members"]:
            member.pop("partners", None)
            member.pop("flows", None)
        hainan["participants"]["members"][0]["roles"].append("issuer")
        hainan["participants"]["registers"].append({"prefix": "46", "organisation": "bureau"})
        whole = {"chains": [hainan], "routers": [], "channels": []}
        cls.nation = cls.enterClassContext(nation.Nation(whole))
        applicants.publish(cls.nation, "hainan")
        applicants.enrol(cls.nation, "hainan", *map(applicants.person, range(1, 5)))
        cls.handler = cls.nation.desk("hainan", "insurance")

    def reviewer(self, post):
        password = (self.handler.home.parent / f"desk-{post}/first-password").read_text().strip()
        login = self.handler.done("/v1/sessions", {"operator": post, "password": password})
        return Desk(self.handler.home, login["token"])

    def application(self, person):
        invoice, payer = applicants.invoice_name(), applicants.person(person)
        self.handler.done("/v1/invoice", applicants.invoice_file(payer, invoice.split(":")[1]))
        body = applicants.application("", payer, [invoice], region="460100")
        del body["number"]
        return body | {"grantedFen": GRANTED_FEN}

    def test_only_the_calculated_amount_or_one_with_a_reason_is_granted(self):
        body, make = self.application(1), "/v1/claim/460000:C1/make"
        stranger = {"name": "周伟", "identityNumber": applicants.person(9)}
        for change, refusal in [
            ({"grantedFen": 100}, (409, "application.other_amount")),
            ({"grantedFen": 100, "reason": " "}, (400, "request.invalid")),
            ({"grantedFen": 100, "reason": "一\n二"}, (400, "request.invalid")),
            ({"grantedFen": 50_000, "reason": "特批"}, (409, "claim.sums_differ")),
            ({"applicant": stranger}, (409, "application.other_payer")),
        ]:
            self.assertEqual(self.handler.refusal(make, body | change), refusal, change)
        self.assertEqual(self.handler.ask("/v1/claim/460000:C1").status, 404)
        self.handler.done(make, body)
        self.assertEqual(self.handler.done(make, body)["receipts"], [])
        other = body | {"grantedFen": 1, "reason": "特批"}
        self.assertEqual(self.handler.refusal(make, other), (409, "application.other_amount"))

    def test_a_typed_amount_leaves_room_for_earlier_postings(self):
        body, make = self.application(3), "/v1/claim/460000:C5/make"
        invoice = f"/v1/invoice/{body['invoices'][0]}"
        total = self.handler.done(invoice)["value"]["facts"]["amountFen"]
        self.handler.done(invoice + "/post", {"amountFen": total - 100, "postingId": "V1"})
        typed = body | {"grantedFen": 101, "reason": "特批"}
        self.assertEqual(self.handler.refusal(make, typed), (409, "claim.sums_differ"))
        self.handler.done(make, typed | {"grantedFen": 100})

    def test_a_name_is_proposed_only_for_the_invoices_own_person(self):
        body = self.application(4)
        asked = {"invoices": body["invoices"], "identityNumber": applicants.person(4)}
        payer = "/v1/claim/460000:C6/payer"
        self.assertEqual(self.handler.done(payer, asked)["name"], "周伟")
        self.assertEqual(
            self.handler.done(payer, asked | {"identityNumber": applicants.person(9)}), {}
        )
        self.assertEqual(self.handler.ask("/v1/claim/anything/payer", asked).status, 400)

    def test_two_handlers_with_one_invoice_make_one_claim_which_is_paid_to_its_payee(self):
        body, names = self.application(2), ["460000:C2", "460000:C3"]
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            made = list(
                pool.map(lambda one: self.handler.ask(f"/v1/claim/{one}/make", body), names)
            )
        (name,) = [one for one, answer in zip(names, made, strict=True) if answer.status == 200]
        claim, invoice = f"/v1/claim/{name}", body["invoices"][0]
        self.assertEqual(self.handler.done(f"/v1/invoice/{invoice}/claims")["claims"], [name])
        body.pop("grantedFen")
        again = self.handler.done("/v1/claim/460000:C4/calculate", body)
        self.assertEqual(
            (again["problem"]["code"], again["problem"]["value"]), ("claim.in_claim", name)
        )
        eventually(lambda: self.handler.done("/v1/reports")["stopped"]["count"] == 1)

        first = self.reviewer("review-1")
        self.assertNotIn("payee", first.done(claim + "/papers", {}))

        def passing(fields):
            return first.ask(claim + "/pass", first.seen(claim) | fields).status

        self.assertEqual(passing(PAYEE | {"relation": "aunt"}), 400)
        self.assertEqual(passing(PAYEE | {"relation": "proxy"}), 422)
        first.done(claim + "/namePayee", PAYEE)
        self.assertEqual(passing({"holder": "周伟"}), 400)
        self.assertEqual(passing(PAYEE | {"holder": "别人"}), 422)
        first.vouch(claim, "pass", **PAYEE)

        # A returned claim is assessed again. Without the flow, a handler has it posted.
        last = self.reviewer("review-2")
        last.done(claim + "/return", {"reason": "重算"})
        self.handler.done(claim + "/grant", {"grantedFen": 10_000, "reason": "按补充材料"})
        first.vouch(claim, "pass")
        last.vouch(claim, "decide")
        self.handler.done(claim + "/post", {})
        self.assertEqual(self.handler.done(claim)["value"]["status"], "APPROVED")
        postings = self.handler.done(f"/v1/invoice/{invoice}")["value"]["postings"]
        self.assertEqual([one["amountFen"] for one in postings], [10_000])
