/// Calls `body` with `state` and 0, 1, … `count` − 1; the count must be public.
///
/// This is the only loop of the code that handles secrets. The optimiser leaves it alone, so any
/// branch elsewhere in that machine code is a defect, which scripts/check-constant-time finds.
// Generic, because the optimiser would copy any other function for each closure.
@inline(never) @_optimize(none) @_semantics("optimize.sil.specialize.generic.never")
func counting<State: ~Copyable & ~Escapable>(
  to count: Int, with state: inout State, _ body: (inout State, Int) -> Void
) {
  var index = 0
  while index < count {
    body(&state, index)
    index = index &+ 1
  }
}

/// -1 for a bit of 1, and 0 for a bit of 0.
///
/// The optimiser must not see that there are only two results, or it may branch on them.
@inline(never) @_optimize(none)
func mask(ofBit bit: Int) -> Int64 { negative(bit) }

private func negative(_ bit: Int) -> Int64 { 0 &- Int64(bit) }

extension UInt256 {
  /// Reads 32 bytes, the most significant first, without a copy on the heap.
  init(reading bytes: Span<UInt8>) {
    var limbs: InlineArray<4, UInt64> = [0, 0, 0, 0]
    counting(to: Self.byteCount, with: &limbs) { limbs, index in
      limbs[index >> 3] = limbs[index >> 3] << 8 | UInt64(bytes[index])
    }
    self.init(limbs[3], limbs[2], limbs[1], limbs[0])
  }

  /// Writes 32 bytes from `offset` on, the most significant first.
  func write(to bytes: inout MutableSpan<UInt8>, at offset: Int = 0) {
    let limbs: InlineArray = [limb3, limb2, limb1, limb0]
    counting(to: Self.byteCount, with: &bytes) { bytes, index in
      let shift = 56 - 8 * (index & 7)
      bytes[offset + index] = UInt8(truncatingIfNeeded: limbs[index >> 3] &>> shift)
    }
  }
}
