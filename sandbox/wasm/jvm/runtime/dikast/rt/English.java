package dikast.rt;

import java.util.Calendar;

/** The names that dates are written with, whatever the locale. */
public final class English {
  private static final int STANDALONE = Calendar.SHORT_STANDALONE ^ Calendar.SHORT;
  private static final String[] MONTHS = {
    "January", "February", "March", "April", "May", "June",
    "July", "August", "September", "October", "November", "December",
  };
  private static final String[] DAYS = {
    "", "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
  };

  private English() {}

  /** The names of a calendar field by its value, in a style of `Calendar`. Unused values have the empty name. */
  public static String[] names(int field, int style) {
    int width = style & ~STANDALONE;
    String[] names = switch (field) {
      case Calendar.MONTH -> MONTHS.clone();
      case Calendar.DAY_OF_WEEK -> DAYS.clone();
      case Calendar.AM_PM -> new String[] {"AM", "PM"};
      case Calendar.ERA ->
          width == Calendar.LONG ? new String[] {"Before Christ", "Anno Domini"} : new String[] {"BC", "AD"};
      default -> new String[0];
    };
    if (width == Calendar.LONG) return names;
    int length = width == Calendar.NARROW_FORMAT ? 1 : 3;
    for (int i = 0; i < names.length; i++) names[i] = names[i].substring(0, Math.min(length, names[i].length()));
    return names;
  }
}
