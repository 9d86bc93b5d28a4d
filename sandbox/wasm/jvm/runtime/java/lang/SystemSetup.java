package java.lang;

/** Lets `dikast.rt` reach the private start of `System`. Programs are not compiled against it. */
public final class SystemSetup {
  private SystemSetup() {}

  public static void run() {
    System_Patch.start();
  }
}
