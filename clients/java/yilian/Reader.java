package yilian;

import static java.nio.charset.StandardCharsets.UTF_8;
import static yilian.Fault.MALFORMED;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads canonical protobuf and nothing else (docs/spec/01-encoding.md, W2). Protobuf libraries
 * accept many encodings of a message, and build all of it before any check.
 *
 * <p>Each method takes the next field if it has the number asked for, and else gives the default.
 */
final class Reader {
  /** Makes something of a message. It must ask for the fields in order of number. */
  interface Read<T> {
    T from(Reader r) throws NotProven;
  }

  private static final int VARINT = 0;
  private static final int DELIMITED = 2;
  private static final int RECORD_BYTES_MAX = 256 * 1024;

  final byte[] data;
  private int position;

  private Reader(byte[] data) {
    this.data = data;
  }

  static <T> T decode(byte[] data, Read<T> read) throws NotProven {
    var r = new Reader(data);
    T message = read.from(r);
    MALFORMED.unless(r.position == data.length, "a field is unknown, repeated or out of order");
    return message;
  }

  static <T> T decodeRecord(byte[] data, Read<T> read) throws NotProven {
    MALFORMED.unless(data.length <= RECORD_BYTES_MAX, "a record has " + data.length + " bytes");
    return decode(data, read);
  }

  static byte[] sized(byte[] data, int size) throws NotProven {
    MALFORMED.unless(data.length == size, "a field has " + data.length + " bytes, not " + size);
    return data;
  }

  long uint64(int number) throws NotProven {
    if (!takeTag(number, VARINT)) return 0;
    long value = varint();
    MALFORMED.unless(value != 0, "a zero is written out");
    return value;
  }

  long uint32(int number) throws NotProven {
    long value = uint64(number);
    MALFORMED.unless(value >>> 32 == 0, "a number is too large for its field");
    return value;
  }

  List<Long> packed(int number) throws NotProven {
    var elements = new Reader(bytes(number));
    var numbers = new ArrayList<Long>();
    while (elements.position < elements.data.length) numbers.add(elements.varint());
    return numbers;
  }

  byte[] bytes(int number) throws NotProven {
    byte[] content = next(number);
    if (content == null) return new byte[0];
    MALFORMED.unless(content.length > 0, "an empty field is written out");
    return content;
  }

  byte[] digest(int number) throws NotProven {
    return sized(bytes(number), 32);
  }

  String text(int number) throws NotProven {
    return text(bytes(number));
  }

  static String text(byte[] bytes) throws NotProven {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException error) {
      throw new NotProven(MALFORMED, "a text is not UTF-8");
    }
  }

  <T> T message(int number, Read<T> read) throws NotProven {
    byte[] content = next(number);
    return decode(content == null ? new byte[0] : content, read);
  }

  <T> T optional(int number, Read<T> read) throws NotProven {
    byte[] content = next(number);
    return content == null ? null : decode(content, read);
  }

  List<byte[]> list(int number, int most, Fault fault) throws NotProven {
    var elements = new ArrayList<byte[]>();
    for (byte[] content; (content = next(number)) != null; ) {
      fault.unless(elements.size() < most, "a list has more than " + most + " elements");
      elements.add(content);
    }
    return elements;
  }

  List<byte[]> sizedList(int number, int most, int size) throws NotProven {
    List<byte[]> elements = list(number, most, MALFORMED);
    for (byte[] element : elements) sized(element, size);
    return elements;
  }

  <T> List<T> messages(int number, int most, Read<T> read) throws NotProven {
    var messages = new ArrayList<T>();
    for (byte[] element : list(number, most, MALFORMED)) messages.add(decode(element, read));
    return messages;
  }

  /** Returns the content of the next field, or null if that has another number. */
  byte[] next(int number) throws NotProven {
    if (!takeTag(number, DELIMITED)) return null;
    long size = varint();
    MALFORMED.unless(size >= 0 && size <= data.length - position, "a field is cut off");
    int start = position;
    position += (int) size;
    return Arrays.copyOfRange(data, start, position);
  }

  private long varint() throws NotProven {
    long value = 0;
    for (int shift = 0; shift < 64 && position < data.length; shift += 7) {
      int next = data[position++] & 0xff;
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        MALFORMED.unless(next > 0 || shift == 0, "a number is padded");
        MALFORMED.unless(shift < 63 || next == 1, "a number is too large for its field");
        return value;
      }
    }
    throw new NotProven(MALFORMED, "a number does not end");
  }

  private boolean takeTag(int number, int kind) throws NotProven {
    int start = position;
    if (position < data.length && varint() == (number << 3 | kind)) return true;
    position = start;
    return false;
  }
}
