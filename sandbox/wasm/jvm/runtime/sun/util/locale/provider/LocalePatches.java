package sun.util.locale.provider;

import dikast.rt.English;
import java.util.Calendar;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Calendars are those of the United States. */
class CalendarDataUtility_Patch {
  static int retrieveFirstDayOfWeek(Locale locale) { return Calendar.SUNDAY; }
  static int retrieveMinimalDaysInFirstWeek(Locale locale) { return 1; }
  static Locale findRegionOverride(Locale locale) { return locale; }

  static String retrieveFieldValueName(String calendar, int field, int value, int style, Locale locale) {
    String[] names = English.names(field, style);
    return value >= 0 && value < names.length ? names[value] : null;
  }

  static Map<String, Integer> retrieveFieldValueNames(String calendar, int field, int style, Locale locale) {
    Map<String, Integer> values = new HashMap<>();
    for (int each : style == Calendar.ALL_STYLES ? new int[] {Calendar.SHORT, Calendar.LONG} : new int[] {style}) {
      String[] names = English.names(field, each);
      for (int i = 0; i < names.length; i++) if (!names[i].isEmpty()) values.put(names[i], i);
    }
    return values.isEmpty() ? null : values;
  }

  static String retrieveJavaTimeFieldValueName(String calendar, int field, int value, int style, Locale locale) {
    return retrieveFieldValueName(calendar, field, value, style, locale);
  }

  static Map<String, Integer> retrieveJavaTimeFieldValueNames(String calendar, int field, int style, Locale locale) {
    return retrieveFieldValueNames(calendar, field, style, locale);
  }
}

/** UTC has a name. Other zones are written as their offsets. */
class TimeZoneNameUtility_Patch {
  static String retrieveDisplayName(String zone, boolean isDaylight, int style, Locale locale) {
    if (!zone.equals("UTC")) return null;
    return style == java.util.TimeZone.SHORT ? "UTC" : "Coordinated Universal Time";
  }
}
