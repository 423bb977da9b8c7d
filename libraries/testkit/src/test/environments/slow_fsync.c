/* For LD_PRELOAD. While the file FLAG exists, each flush to disk takes MILLIS longer. */
#define _GNU_SOURCE
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#ifndef MILLIS
#define MILLIS 300
#endif

static int flush(long call, int descriptor) {
    struct timespec rest = {.tv_nsec = MILLIS * 1000 * 1000};
    if (access(FLAG, F_OK) == 0) {
        while (nanosleep(&rest, &rest) != 0) {}
    }
    return syscall(call, descriptor);
}

int fsync(int descriptor) { return flush(SYS_fsync, descriptor); }

int fdatasync(int descriptor) { return flush(SYS_fdatasync, descriptor); }
