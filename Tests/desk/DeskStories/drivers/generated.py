"""Records the invoice of the input by a generated client, and prints its trail. Arguments: URL TOKEN"""
import io
import json
import sys

from desk_api import AuthenticatedClient
from desk_api.api.invoice import invoice_import, invoice_trail
from desk_api.types import File

client = AuthenticatedClient(sys.argv[1], sys.argv[2], httpx_args={"trust_env": False})
[row] = invoice_import.sync(client=client, body=File(io.BytesIO(sys.stdin.buffer.read()))).records
trail = invoice_trail.sync(row.key, client=client)
print(json.dumps([row.outcome, trail.value.facts.amount_fen, trail.proof]))
