package java.util;

import dikast.rt.Resources;

/** Finds the providers that a compiler's resources list. A submission has no resources, so it finds none. */
public final class ServiceLoader<S> implements Iterable<S> {
  private final List<S> providers = new ArrayList<>();

  private ServiceLoader(Class<S> service) {
    for (String line : Resources.lines("META-INF/services/" + service.getName())) {
      String name = line.split("#", -1)[0].trim();
      try {
        if (!name.isEmpty()) providers.add(service.cast(Class.forName(name).getDeclaredConstructor().newInstance()));
      } catch (ReflectiveOperationException failure) {
        throw new ServiceConfigurationError(name, failure);
      }
    }
  }

  public static <S> ServiceLoader<S> load(Class<S> service) { return new ServiceLoader<>(service); }
  public static <S> ServiceLoader<S> load(Class<S> service, ClassLoader loader) { return load(service); }
  public static <S> ServiceLoader<S> loadInstalled(Class<S> service) { return load(service); }
  public Iterator<S> iterator() { return providers.iterator(); }
  public Optional<S> findFirst() { return providers.isEmpty() ? Optional.empty() : Optional.of(providers.getFirst()); }
}
