package jdk.internal.access;

class SharedSecrets_Patch {
  static void ensureClassInitialized(Class<?> type) { dikast.vm.Classes.initialize(type); }
}
