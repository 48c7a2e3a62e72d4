// The faults of both test devices. Files in the folder $DEVICE steer them:
//   lost          each call fails
//   restarts      has a byte for each restart, which ends the connection and all sessions
//   changed-pin   each PIN is wrong
//   vague         a failed login at the SDF device gives no cause
//   wrong-pins    gets a byte for each wrong PIN
// $FAILING is "FIRST COUNT": these calls of the process fail, and each adds a byte to `failed`.
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

static const char *steering(const char *name) {
    static __thread char path[4096];
    snprintf(path, sizeof path, "%s/%s", getenv("DEVICE") ?: ".", name);
    return path;
}

// Gives -1 for a missing file.
static long size_of(const char *name) {
    struct stat facts;
    return stat(steering(name), &facts) == 0 ? facts.st_size : -1;
}

static void count(const char *name) {
    FILE *file = fopen(steering(name), "a");
    fputc('x', file);
    fclose(file);
}

static _Atomic long connected_at;

static void connect_again(void) { connected_at = size_of("restarts"); }

static int fails(void) {
    static _Atomic int calls;
    int call = calls++, first = 0, number = 0;
    sscanf(getenv("FAILING") ?: "", "%d %d", &first, &number);
    if (call < first || call >= first + number)
        return size_of("lost") >= 0 || connected_at != size_of("restarts");
    count("failed");
    return 1;
}

static int refuses_pin(void) {
    if (size_of("changed-pin") < 0) return 0;
    count("wrong-pins");
    return 1;
}
