// What a stream does for every value that it reads or writes: it copies its locale, looks up a facet, and sets its
// state. The library's functions were built without optimization, so the linker is told to find them here. Whatever is
// unusual goes on to the library.

namespace {

// The private layouts of the library's classes.
struct Facets {
  void* virtualFunctions;
  /** One less than the number of locales that share these. It is always 0 for the classic locale, which is not counted. */
  int otherOwners;
  void** begin;
  void** end;
};
struct Locale {
  Facets* facets;
};
struct FacetId {
  unsigned onceFlag;
  /** From 1. It is 0 until the first use. */
  unsigned number;
};
struct Stream {
  void* virtualFunctions;
  unsigned format, precision, width, state, throwingStates;
  void* buffer;
  Locale locale;
};

}  // namespace

#define WRAP(Result, name, parameters, symbol) \
  Result name##InLibrary parameters __asm__("__real_" symbol); \
  Result name parameters __asm__("__wrap_" symbol); \
  Result name parameters

WRAP(void, localeOf, (void* result, const void* self), "_ZNKSt3__28ios_base6getlocEv") {
  const Locale locale = static_cast<const Stream*>(self)->locale;
  if (locale.facets->otherOwners <= 0) return localeOfInLibrary(result, self);
  locale.facets->otherOwners++;
  *static_cast<Locale*>(result) = locale;
}

WRAP(void*, destroyLocale, (void* self), "_ZNSt3__26localeD1Ev") {
  Facets& facets = *static_cast<Locale*>(self)->facets;
  if (facets.otherOwners <= 0) return destroyLocaleInLibrary(self);
  facets.otherOwners--;
  return self;
}

WRAP(void*, facetOf, (const void* self, void* id), "_ZNKSt3__26locale9use_facetERNS0_2idE") {
  const Facets& facets = *static_cast<const Locale*>(self)->facets;
  const unsigned index = static_cast<FacetId*>(id)->number - 1;
  void* const facet = index < static_cast<unsigned>(facets.end - facets.begin) ? facets.begin[index] : nullptr;
  return facet ? facet : facetOfInLibrary(self, id);
}

WRAP(void, setState, (void* self, unsigned state), "_ZNSt3__28ios_base5clearEj") {
  Stream& stream = *static_cast<Stream*>(self);
  if (!stream.buffer || (state & stream.throwingStates)) return setStateInLibrary(self, state);
  stream.state = state;
}
