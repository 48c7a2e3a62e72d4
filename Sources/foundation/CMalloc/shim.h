// The settings of the C library's allocator, which the module Glibc lacks.
#include <malloc.h>
