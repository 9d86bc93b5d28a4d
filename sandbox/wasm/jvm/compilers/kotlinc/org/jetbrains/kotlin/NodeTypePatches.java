package org.jetbrains.kotlin;

import org.jetbrains.kotlin.psi.impl.KotlinElementTypeProviderImpl;

class KotlinElementTypeProvider$Companion_Patch {
  KotlinElementTypeProvider getInstance() { return KotlinElementTypeProviderImpl.INSTANCE; }
}
