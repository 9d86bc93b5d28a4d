package com.intellij.lang;

class PsiBuilderFactory_Patch {
  /** The original asks IntelliJ's application, which is never started. */
  static PsiBuilderFactory getInstance() { return new com.intellij.lang.impl.PsiBuilderFactoryImpl(); }
}
