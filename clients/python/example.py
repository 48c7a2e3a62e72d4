"""Prints the proven history of an invoice. Arguments: GENESIS BUNDLE CODE:NUMBER"""

import sys
from pathlib import Path

from yilian import Trail, Verifier

genesis, bundle, invoice = sys.argv[1:]
verifier = Verifier(Path(genesis).read_bytes())
fact = verifier.verify(Path(bundle).read_bytes()).about("invoice", invoice)
if not (isinstance(fact, Trail) and fact.complete):
    sys.exit("the bundle has no complete history")
for event in fact.events:
    print(event.sequence, event.operation, event.actor)
