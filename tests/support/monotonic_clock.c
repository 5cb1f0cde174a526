// Tests preload this library before libfaketime, to keep the monotonic clock away from it. A
// sanitizer's allocator reads that clock, and libfaketime allocates memory when it is first called.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec* time) {
    if (clock == CLOCK_MONOTONIC) return syscall(SYS_clock_gettime, clock, time);
    int (*faked)(clockid_t, struct timespec*) = dlsym(RTLD_NEXT, "clock_gettime");
    return faked(clock, time);
}
