package java.util.random;

class RandomGenerator_Patch {
  /** The original finds its algorithm in another module. */
  static RandomGenerator getDefault() { return new java.util.SplittableRandom(); }
}
