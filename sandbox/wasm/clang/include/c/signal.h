/* `sigaction`, with which graders and managers ignore SIGPIPE. Only `raise` sends signals here, so masks have no effect. */
#include_next <signal.h>
#ifndef DIKAST_SIGNAL_H
#define DIKAST_SIGNAL_H
#include <__typedef_sigset_t.h>

#define SIG_BLOCK 0
#define SIG_UNBLOCK 1
#define SIG_SETMASK 2
#define SA_RESTART 0x10000000
#define SA_NODEFER 0x40000000

struct sigaction {
  void (*sa_handler)(int);
  sigset_t sa_mask;
  int sa_flags;
};

static inline int sigaction(int __number, const struct sigaction* __action, struct sigaction* __old) {
  struct sigaction __before = {signal(__number, __action ? __action->sa_handler : SIG_DFL), 0, 0};
  if (__before.sa_handler == SIG_ERR) return -1;
  if (!__action) signal(__number, __before.sa_handler);
  if (__old) *__old = __before;
  return 0;
}

static inline int sigemptyset(sigset_t* __set) { return *__set = 0; }
static inline int sigfillset(sigset_t* __set) { return *__set = 0; }
static inline int sigaddset(sigset_t* __set, int __number) { return 0; }
static inline int sigdelset(sigset_t* __set, int __number) { return 0; }
static inline int sigprocmask(int __how, const sigset_t* __set, sigset_t* __old) { return __old ? sigemptyset(__old) : 0; }
#endif
