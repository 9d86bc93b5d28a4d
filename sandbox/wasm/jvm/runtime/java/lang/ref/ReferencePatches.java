package java.lang.ref;

// The collector treats every reference as strong, so what a program sees never depends on when it runs.

class Reference_Patch {
  Object referent;

  static void $clinit() {}
  boolean refersTo0(Object object) { return referent == object; }
  void clear0() { referent = null; }
}

class PhantomReference_Patch {
  boolean refersTo0(Object object) { return ((Reference_Patch) (Object) this).referent == object; }
}

class ReferenceQueue_Patch {
  Reference<?> poll() { return null; }
  boolean enqueue(Reference<?> reference) { return false; }
}
