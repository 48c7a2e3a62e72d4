#include <rocksdb/c.h>

// RocksDB has this function up to 9.10. No other one removes a file that was never merged.
extern void rocksdb_delete_file(rocksdb_t *, const char *) __attribute__((weak));

static inline void crocksdb_delete_new_file(rocksdb_t *database, const char *name) {
  if (rocksdb_delete_file) rocksdb_delete_file(database, name);
}
