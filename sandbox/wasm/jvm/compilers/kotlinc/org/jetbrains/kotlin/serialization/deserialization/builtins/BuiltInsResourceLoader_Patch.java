package org.jetbrains.kotlin.serialization.deserialization.builtins;

import java.io.InputStream;

class BuiltInsResourceLoader_Patch {
  /** The original goes through a URL. */
  InputStream loadResource(String path) { return dikast.rt.Resources.open(path); }
}
