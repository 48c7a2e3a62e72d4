"""Changes bundles at random. Most changes keep the lengths right, to get past the decoder."""


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number, value):
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


def split(data):
    """Returns a message's fields as pairs of number and value; none if it is no message."""
    fields, position = [], 0
    while position < len(data):
        tag, value = data[position], 0
        for index, byte in enumerate(data[position + 1:position + 11]):
            value |= (byte & 127) << 7 * index
            if byte < 128:
                break
        if tag & 7 == 2:
            start = position + 1 + len(varint(value))
            value = data[start:start + value]
        fields.append((tag >> 3, value))
        if not data.startswith(field(*fields[-1]), position):
            return []
        position += len(field(*fields[-1]))
    return fields


def mutate(value, chance):
    if isinstance(value, int):
        return chance.choice([value + 1, abs(value - 1), value ^ 1 << chance.randrange(65)])
    fields = split(value)
    if not fields or chance.random() < 0.03:
        at = chance.randrange(len(value) + 1)
        flipped = bytes(byte ^ 1 << chance.randrange(8) for byte in value[at:at + 1])
        return value[:at] + chance.choice([flipped] * 4 + [b"", b"\0\0"]) + value[at + 1:]
    index = chance.randrange(len(fields))
    number, inner = fields[index]
    match chance.randrange(16):
        case 0:
            del fields[index]
        case 1:
            fields.insert(index, fields[index])
        case 2:
            fields[index - 1], fields[index] = fields[index], fields[index - 1]
        case 3:
            fields.insert(index + 1, (number + 1, chance.choice([inner, b"", 1])))
        case _:
            fields[index] = number, mutate(inner, chance)
    return b"".join(field(*each) for each in fields)
