package java.util.concurrent.atomic;

class AtomicLong_Patch {
  static boolean VMSupportsCS8() { return true; }
}
