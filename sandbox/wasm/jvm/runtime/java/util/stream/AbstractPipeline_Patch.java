package java.util.stream;

class AbstractPipeline_Patch {
  /** There is one processor, so every stream runs sequentially. */
  boolean isParallel() { return false; }
}
