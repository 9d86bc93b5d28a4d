package com.sun.tools.javac.util;

import com.sun.tools.javac.resources.compiler;
import com.sun.tools.javac.resources.javac;
import java.util.ResourceBundle;

/** Creates the bundles of English messages directly, instead of searching for them by name. */
class JavacMessages_Patch {
  static ResourceBundle defaultBundle;

  static ResourceBundle getDefaultBundle() {
    if (defaultBundle == null) defaultBundle = new compiler();
    return defaultBundle;
  }

  void add(String name) {
    ResourceBundle bundle = name.endsWith(".compiler") ? getDefaultBundle() : new javac();
    ((JavacMessages) (Object) this).add(locale -> bundle);
  }
}
