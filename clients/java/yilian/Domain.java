package yilian;

/** The first byte of a hashed message (W4). */
enum Domain {
  LOG_LEAF(0x00), LOG_NODE(0x01), INDEX_LEAF_NODE(0x02), INDEX_NODE(0x03),
  EVENT(0x10), INDEX_LEAF(0x11), VALUE(0x12), RECEIPT(0x13),
  HEADER(0x21), GENESIS(0x24), VALIDATOR_SET(0x25), ATTACHMENT(0x26), ASSET_KEY(0x27),
  SEALING(0x2a), CLOSED_PART(0x3c);

  final byte tag;

  Domain(int tag) {
    this.tag = (byte) tag;
  }
}
