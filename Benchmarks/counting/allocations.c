// Preloaded into any program: prints at its end how often its threads have allocated memory.
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

void *__libc_malloc(size_t), *__libc_calloc(size_t, size_t), *__libc_realloc(void *, size_t);
static atomic_size_t count;

void *malloc(size_t size) { return count++, __libc_malloc(size); }
void *calloc(size_t parts, size_t size) { return count++, __libc_calloc(parts, size); }
void *realloc(void *old, size_t size) { return count++, __libc_realloc(old, size); }

__attribute__((destructor)) static void report(void) { dprintf(1, "%zu\n", (size_t)count); }

// Yilian's programs skip their exit handlers.
void _exit(int code) { report(), _Exit(code); }
