// Loaded into a node, so that its disk can fail like a real one.
//
// DISK_JOURNAL: a file that gets a line for each file made, synced or renamed below DISK_FOLDER. After
// the node was killed, the test cuts each file to its last synced length: what a power cut leaves.
// DISK_DELAY: a file with the milliseconds that a sync takes.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define REAL(name) \
  static __typeof__(&name) real; \
  if (!real) real = (__typeof__(&name))dlsym(RTLD_NEXT, #name)

static int is_watched(const char *path) {
  const char *folder = getenv("DISK_FOLDER");
  return folder && strncmp(path, folder, strlen(folder)) == 0;
}

static void note(const char *what, const char *path, const char *more) {
  const char *journal = getenv("DISK_JOURNAL");
  char line[2 * PATH_MAX + 64];
  int length = snprintf(line, sizeof line, "%s\t%s\t%s\n", what, path, more);
  int file = journal ? openat(AT_FDCWD, journal, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600) : -1;
  if (file < 0) return;
  if (write(file, line, length) != length) abort();
  close(file);
}

static void made(const char *path, int flags) {
  if ((flags & O_CREAT) && is_watched(path) && access(path, F_OK) != 0) note("made", path, "0");
}

int open(const char *path, int flags, ...) {
  REAL(open);
  va_list rest;
  va_start(rest, flags);
  mode_t mode = flags & O_CREAT ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  made(path, flags);
  return real(path, flags, mode);
}

int open64(const char *path, int flags, ...) {
  REAL(open64);
  va_list rest;
  va_start(rest, flags);
  mode_t mode = flags & O_CREAT ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  made(path, flags);
  return real(path, flags, mode);
}

int rename(const char *from, const char *to) {
  REAL(rename);
  if (is_watched(from)) note("renamed", from, to);
  return real(from, to);
}

static void wait_for_disk(void) {
  const char *path = getenv("DISK_DELAY");
  FILE *file = path ? fopen(path, "re") : NULL;
  int milliseconds = 0;
  if (!file) return;
  if (fscanf(file, "%d", &milliseconds) == 1 && milliseconds > 0) usleep(milliseconds * 1000);
  fclose(file);
}

// The length before the sync: what is written meanwhile may not be covered.
static off_t length_of(int file, char *path) {
  char link[64];
  struct stat status;
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  if (length <= 0 || fstat(file, &status) != 0 || !S_ISREG(status.st_mode)) return -1;
  path[length] = 0;
  return is_watched(path) ? status.st_size : -1;
}

static int synced(int file, int (*sync)(int)) {
  char path[PATH_MAX], size[32];
  off_t length = length_of(file, path);
  wait_for_disk();
  int result = sync(file);
  if (result == 0 && length >= 0) {
    snprintf(size, sizeof size, "%lld", (long long)length);
    note("synced", path, size);
  }
  return result;
}

int fsync(int file) {
  REAL(fsync);
  return synced(file, real);
}

int fdatasync(int file) {
  REAL(fdatasync);
  return synced(file, real);
}
