#include <linux/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

// Made of when an open file was made, and its inode; 0 if its file system does not keep that time.
// No copy shares it, and nobody can set it. Swift's Glibc module has no `statx`.
static inline unsigned long long yilian_identity_of_file(int file) {
  struct statx status;
  const int ofFileItself = 0x1000;  // AT_EMPTY_PATH
  if (syscall(SYS_statx, file, "", ofFileItself, STATX_BTIME | STATX_INO, &status) != 0) return 0;
  if ((status.stx_mask & STATX_BTIME) == 0) return 0;
  const unsigned long long birth =
      status.stx_btime.tv_sec * 1000000000ull + status.stx_btime.tv_nsec;
  // Files that are made within one tick of the clock have the same birth, but not the same inode.
  return birth ^ status.stx_ino * 0x9e3779b97f4a7c15ull;
}
