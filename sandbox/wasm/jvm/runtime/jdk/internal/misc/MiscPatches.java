package jdk.internal.misc;

import dikast.rt.Os;

class VM_Patch {
  static boolean isBooted() { return true; }
  static boolean isModuleSystemInited() { return true; }
  static boolean isJavaLangInvokeInited() { return true; }
  static int initLevel() { return 4; }
  static String getSavedProperty(String name) { return null; }
  static long getNanoTimeAdjustment(long seconds) { return Os.wallNanos() - seconds * 1_000_000_000; }
}

class CDS_Patch {
  /** Decides the order of `Set.of` and `Map.of`, which the JVM varies between runs. */
  static long getRandomSeedForDumping() { return 1; }
}

/** With one thread, streams need no locks. */
class InternalLock_Patch {
  static void $clinit() {}
  static InternalLock newLockOrNull() { return null; }
  static Object newLockOr(Object fallback) { return fallback; }
}
