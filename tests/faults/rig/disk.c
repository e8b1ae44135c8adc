// A disk that is slow or fails, for LD_PRELOAD.
//
// It affects the files below the folder FAULTY_DISK; syncs fail only below FAULTY_DISK_DAMAGED.
// The harness changes its state while the program runs, through the file FAULTY_DISK_STATE, which
// both map into memory.

#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { SHORTEST_SYNC_US = 5000, LONGEST_SYNC_US = 80000 };

// disk.py has the same layout.
static struct {
    atomic_uint is_slow, is_full, fails_syncs, failed_calls;
} *state;
static const char *disk, *damaged;

__attribute__((constructor)) static void map_state(void) {
    disk = getenv("FAULTY_DISK");
    damaged = getenv("FAULTY_DISK_DAMAGED");
    const char *path = getenv("FAULTY_DISK_STATE");
    int file = disk && damaged && path ? open(path, O_RDWR) : -1;
    state = mmap(NULL, sizeof *state, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (state == MAP_FAILED) {
        perror("faulty disk");
        _exit(1);
    }
    close(file);
    srandom(getpid());
}

static bool is_below(const char *folder, int file) {
    char link[32], path[PATH_MAX] = {0};
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    size_t length = strlen(folder);
    return readlink(link, path, sizeof path - 1) > 0 && strncmp(path, folder, length) == 0 &&
           (path[length] == '/' || path[length] == 0);
}

static int fail(int error) {
    state->failed_calls++;
    errno = error;
    return -1;
}

// As on a copy-on-write file system, a full disk also refuses to overwrite.
static bool is_full(int file) { return state && state->is_full && is_below(disk, file); }

ssize_t write(int file, const void *bytes, size_t count) {
    return is_full(file) ? fail(ENOSPC) : syscall(SYS_write, file, bytes, count);
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t offset) {
    return is_full(file) ? fail(ENOSPC) : syscall(SYS_pwrite64, file, bytes, count, offset);
}

static int sync_by(long call, int file) {
    if (state && state->is_slow && is_below(disk, file)) {
        usleep(SHORTEST_SYNC_US + random() % (LONGEST_SYNC_US - SHORTEST_SYNC_US));
    }
    if (state && state->fails_syncs && is_below(damaged, file)) {
        return fail(EIO);
    }
    return syscall(call, file);
}

int fsync(int file) { return sync_by(SYS_fsync, file); }

int fdatasync(int file) { return sync_by(SYS_fdatasync, file); }
