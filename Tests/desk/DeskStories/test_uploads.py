"""Files whose parts are each small enough, and together would fill the desk's memory."""

import concurrent.futures
import contextlib
import gzip
import io
import re
import unittest
import zipfile
import zlib

from world import FIXTURES, World

PARTS = 16
MEBIBYTE = 1 << 20


def pdf_with(attachment):
    """An empty page whose attachments share one packed stream."""
    packed = zlib.compress(attachment, 9)
    names = b"".join(
        b"(a%02d) << /Type /Filespec /F (a%02d) /EF << /F 4 0 R >> >> " % (number, number)
        for number in range(PARTS)
    )
    objects = [
        b"<< /Type /Catalog /Pages 2 0 R /Names << /EmbeddedFiles << /Names [%s] >> >> >>" % names,
        b"<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
        b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 99 99] >>",
        b"<< /Type /EmbeddedFile /Filter /FlateDecode /Length %d >>\nstream\n%s\nendstream"
        % (len(packed), packed),
    ]
    file, table = b"%PDF-1.7\n", b"xref\n0 5\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += b"%010d 00000 n \n" % len(file)
        file += b"%d 0 obj\n%s\nendobj\n" % (number, content)
    return (
        file + table + b"trailer\n<< /Size 5 /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n" % len(file)
    )


def ofd_with(attachment):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as package:
        package.writestr("OFD.xml", "<OFD/>")
        for number in range(PARTS):
            package.writestr(f"Doc_0/Attachs/{number}.xml", attachment)
    return file.getvalue()


class Uploads(unittest.TestCase):
    def test_32_uploads_of_any_kind_at_once_keep_the_desk_under_one_and_a_half_gibibytes(self):
        world = World("--desks", "finance")
        self.addCleanup(world.end)
        world.start()
        desk = world.desk("finance")
        # An operator's uploads wait for each other.
        senders = [desk.program(f"sender-{number}", "issuer") for number in range(8)]
        text = b"<a>" + b"".join(b"<b>%07d</b>" % (number % 999) for number in range(2_000_000))
        names = b"<a>" + b"".join(b"<n%07d/>" % number for number in range(30_000)) + b"</a>"
        kinds = {
            "PDF": pdf_with(text),
            "PDF of small parts": pdf_with(text[: 3 * MEBIBYTE]),
            "OFD": ofd_with(text),
            "gzip": gzip.compress(text),
            "text": text[:MEBIBYTE],
            "names": names,
        }
        for kind, file in kinds.items():

            def status(sender, file=file):
                # A refusal may come before the body is sent.
                with contextlib.suppress(OSError), sender.open("/v1/files", file) as answer:
                    return answer.status

            with concurrent.futures.ThreadPoolExecutor(32) as pool:
                statuses = set(pool.map(status, senders * 4))
            self.assertIn(422, statuses, kind)
            self.assertLessEqual(statuses, {422, 429, 503, None}, kind)
        pid = (desk.home / "desk.pid").read_text().strip()
        with open(f"/proc/{pid}/status") as file:
            peak = int(re.search(r"VmHWM:\s*(\d+)", file.read())[1]) // 1024
        print(f"the desk's peak was {peak} MiB")
        self.assertLess(peak, 1536)
        desk.done("/v1/files", (FIXTURES / "prints/print-spaced-date.pdf").read_bytes())
