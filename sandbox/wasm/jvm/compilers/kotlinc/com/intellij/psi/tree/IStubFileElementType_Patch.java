package com.intellij.psi.tree;

class IStubFileElementType_Patch {
  /** The original uses reflection, for a check that only matters to IntelliJ's indexes. */
  boolean hasNonTrivialExternalId() { return false; }
}
