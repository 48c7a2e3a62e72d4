// Preloaded into yilian-replay: counts what its main thread asks of the libraries, and prints the
// sums when the program turns counting off. Calls within the Swift runtime are not seen.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <gcrypt.h>
#include <rocksdb/c.h>
#include <stdbool.h>
#include <stdio.h>
#include <unistd.h>

enum { ALLOCATIONS, REFERENCES, COPIED, ROWS, GETS, PAGE_READS, PAGE_WRITES, COMPRESSIONS, KINDS };
static const char *const names[KINDS] = {
  "allocations", "references", "copied", "rows", "gets", "page-reads", "page-writes", "compressions",
};
static __thread __attribute__((tls_model("initial-exec"))) size_t sums[KINDS];

void set_counting(bool is_on) {
  for (int kind = 0; kind < KINDS; kind++) {
    if (!is_on) printf("%s %zu\n", names[kind], sums[kind]);
    sums[kind] = 0;
  }
}

/// Defines a function that adds to a sum, and then calls the library's function of its name.
#define COUNT(kind, amount, result, name, parameters, arguments) \
  result name parameters { \
    static result (*next) parameters; \
    if (!next) next = dlsym(RTLD_NEXT, #name); \
    sums[kind] += amount; \
    return next arguments; \
  }

COUNT(ALLOCATIONS, 1, void *, malloc, (size_t size), (size))
COUNT(ALLOCATIONS, 1, void *, calloc, (size_t count, size_t size), (count, size))
COUNT(ALLOCATIONS, 1, void *, realloc, (void *old, size_t size), (old, size))
COUNT(REFERENCES, 1, void *, swift_retain, (void *object), (object))
COUNT(REFERENCES, 1, void, swift_release, (void *object), (object))
COUNT(REFERENCES, 1, void *, swift_bridgeObjectRetain, (void *object), (object))
COUNT(REFERENCES, 1, void, swift_bridgeObjectRelease, (void *object), (object))
COUNT(COPIED, size, void *, memcpy, (void *to, const void *from, size_t size), (to, from, size))
COUNT(COPIED, size, void *, memmove, (void *to, const void *from, size_t size), (to, from, size))

// Hashes of one message. Benchmarks/counts adds those that run in lanes.
static size_t blocks(const gcry_buffer_t *parts, int count) {
  size_t size = 0;
  for (int i = 0; i < count; i++) size += parts[i].len;
  return (size + 8) / 64 + 1;
}
COUNT(COMPRESSIONS, blocks(parts, count), gcry_error_t, gcry_md_hash_buffers,
      (int kind, unsigned flags, void *digest, const gcry_buffer_t *parts, int count),
      (kind, flags, digest, parts, count))
COUNT(COMPRESSIONS, (size + 8) / 64 + 1, void, gcry_md_hash_buffer,
      (int kind, void *digest, const void *bytes, size_t size), (kind, digest, bytes, size))

// RocksDB appends to its files, and its blocks are seldom of exactly a page's size.
COUNT(PAGE_READS, size == 4096, ssize_t, pread, (int file, void *to, size_t size, off_t at),
      (file, to, size, at))
COUNT(PAGE_WRITES, 1, ssize_t, pwrite, (int file, const void *from, size_t size, off_t at),
      (file, from, size, at))

COUNT(ROWS, rocksdb_writebatch_count(batch), void, rocksdb_write,
      (rocksdb_t *store, const rocksdb_writeoptions_t *how, rocksdb_writebatch_t *batch, char **error),
      (store, how, batch, error))
COUNT(GETS, 1, rocksdb_pinnableslice_t *, rocksdb_get_pinned_cf,
      (rocksdb_t *store, const rocksdb_readoptions_t *how, rocksdb_column_family_handle_t *table,
       const char *key, size_t size, char **error),
      (store, how, table, key, size, error))
COUNT(GETS, count, void, rocksdb_batched_multi_get_cf,
      (rocksdb_t *store, const rocksdb_readoptions_t *how, rocksdb_column_family_handle_t *table,
       size_t count, const char *const *keys, const size_t *sizes,
       rocksdb_pinnableslice_t **values, char **errors, const bool is_sorted),
      (store, how, table, count, keys, sizes, values, errors, is_sorted))
COUNT(GETS, 1, rocksdb_iterator_t *, rocksdb_create_iterator_cf,
      (rocksdb_t *store, const rocksdb_readoptions_t *how, rocksdb_column_family_handle_t *table),
      (store, how, table))
