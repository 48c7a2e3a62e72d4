// Preloaded into yilian-replay under Callgrind: turns its counting on and off.
#include <stdbool.h>
#include <valgrind/callgrind.h>

void set_counting(bool is_on) {
  if (is_on) {
    CALLGRIND_START_INSTRUMENTATION;
    CALLGRIND_TOGGLE_COLLECT;
  } else {
    CALLGRIND_TOGGLE_COLLECT;
  }
}
