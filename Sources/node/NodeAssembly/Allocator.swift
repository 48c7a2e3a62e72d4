internal import CMalloc

/// The C library's allocator.
enum Allocator {
  /// Lets freed memory serve the next block. By default buffers of megabytes go back to the kernel,
  /// which must clear each page again for the next one.
  static func keepFreedMemory() {
    mallopt(M_MMAP_THRESHOLD, 32 << 20)
    mallopt(M_TRIM_THRESHOLD, 64 << 20)
    mallopt(M_TOP_PAD, 4 << 20)
  }
}
