"""Invented case files: pictures, recordings, packages and catalogues."""

import hashlib
import random
import struct
import zlib


def page(seed, side=100):
    """A PNG file. With a side of 1,100 it has 1.2 MB, as a colour page at 300 dpi."""

    def chunk(kind, data):
        checksum = struct.pack(">I", zlib.crc32(kind + data))
        return struct.pack(">I", len(data)) + kind + data + checksum

    noise = random.Random(seed)
    rows = b"".join(b"\0" + noise.randbytes(side) for _ in range(side))
    head = chunk(b"IHDR", struct.pack(">IIBBBBB", side, side, 8, 0, 0, 0, 0))
    return (
        b"\x89PNG\r\n\x1a\n" + head + chunk(b"IDAT", zlib.compress(rows, 0)) + chunk(b"IEND", b"")
    )


def tiff(pages, side=100):
    """A grey TIFF file in which each page's directory comes before its rows."""
    file = b"II*\0" + struct.pack("<I", 8)
    for number in range(1, pages + 1):
        rows = len(file) + 2 + 8 * 12 + 4
        tags = {
            256: side,
            257: side,
            258: 8,
            259: 1,
            262: 1,
            273: rows,
            278: side,
            279: side**2,
        }
        fields = b"".join(struct.pack("<HHII", tag, 4, 1, value) for tag, value in tags.items())
        following = 0 if number == pages else rows + side**2
        file += struct.pack("<H", len(tags)) + fields + struct.pack("<I", following)
        file += random.Random(number).randbytes(side**2)
    return file


def video(size):
    """The boxes of an MP4 file, with its index at the end."""
    boxes = {b"ftyp": b"isom\0\0\0\0", b"mdat": bytes(size), b"moov": bytes(8)}
    return b"".join(struct.pack(">I", 8 + len(data)) + name + data for name, data in boxes.items())


def elements(**values):
    return "".join(f"<{name}>{value}</{name}>" for name, value in values.items())


def package(code, documents, algorithm="SHA-256", **described):
    """The files of a package of DA/T 48, by their names."""
    listed = ""
    for name, content in documents.items():
        digest = hashlib.new(algorithm.replace("-", "").lower(), content).hexdigest()
        listed += elements(文档=elements(计算机文件名=name, 校验码=f"{algorithm}:{digest}"))
    described = {
        "保管期限": "D30",
        "题名": "虚构人甲零星报销",
        "日期": "2026-03-05",
    } | described
    file = elements(文件实体=elements(档号=code, **described, 文件数据=listed))
    return documents | {"package.xml": elements(电子文件封装包=file).encode()}


def catalogue(*entries):
    """A catalogue in the national form. Each entry is a dictionary of its elements."""
    listed = "".join(
        elements(文件=elements(顺序号=place, 题名="虚构人甲零星报销", 日期=20260305, **entry))
        for place, entry in enumerate(entries, 1)
    )
    text = '<?xml version="1.0" encoding="GB18030"?>' + elements(文件目录=listed)
    return {"文件目录.XML": text.encode("gb18030")}
