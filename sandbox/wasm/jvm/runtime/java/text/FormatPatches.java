package java.text;

import dikast.rt.English;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Locale;

// The JDK finds locale data through providers and resource bundles. These patches hold the little that programs use.

class DecimalFormatSymbols_Patch {
  Locale locale;
  String intlCurrencySymbol;
  String currencySymbol;

  static DecimalFormatSymbols getInstance(Locale locale) { return new DecimalFormatSymbols(locale); }

  void initializeCurrency(Locale ignored) {}

  void initialize(Locale chosen) {
    locale = chosen;
    char grouping = switch (chosen.getLanguage()) {
      case "da", "de", "es", "id", "it", "nl", "pt", "ro", "tr", "vi" -> '.';
      case "cs", "hu", "pl", "ru", "uk" -> '\u00a0';
      case "fr" -> '\u202f';
      default -> ',';
    };
    char decimal = grouping == ',' ? '.' : ',';
    DecimalFormatSymbols symbols = (DecimalFormatSymbols) (Object) this;
    symbols.setGroupingSeparator(grouping);
    symbols.setMonetaryGroupingSeparator(grouping);
    symbols.setDecimalSeparator(decimal);
    symbols.setMonetaryDecimalSeparator(decimal);
    symbols.setPatternSeparator(';');
    symbols.setPercent('%');
    symbols.setPerMill('\u2030');
    symbols.setZeroDigit('0');
    symbols.setDigit('#');
    symbols.setMinusSign('-');
    symbols.setExponentialSymbol('E');
    symbols.setExponentSeparator("E");
    symbols.setInfinity("\u221e");
    symbols.setNaN("NaN");
    intlCurrencySymbol = "USD";
    currencySymbol = "$";
  }
}

class DecimalFormat_Patch {
  native void original$init(String pattern);

  void $init() { original$init("#,##0.###"); }
}

class NumberFormat_Patch {
  static NumberFormat getInstance(Locale locale, NumberFormat.Style style, int kind) {
    String[] patterns = {"#,##0.###", "\u00a4#,##0.00", "#,##0%", "#E0", "#,##0"};
    if (kind >= patterns.length) throw dikast.rt.Platform.notAvailable("java.text.CompactNumberFormat");
    DecimalFormat format = new DecimalFormat(patterns[kind], new DecimalFormatSymbols(locale));
    format.setParseIntegerOnly(kind == patterns.length - 1);
    return format;
  }
}

class DateFormatSymbols_Patch {
  static DateFormatSymbols getProviderInstance(Locale locale) { return new DateFormatSymbols(locale); }

  void initializeData(Locale locale) {
    DateFormatSymbols symbols = (DateFormatSymbols) (Object) this;
    symbols.locale = locale;
    symbols.eras = English.names(Calendar.ERA, Calendar.SHORT);
    symbols.months = withThirteenth(English.names(Calendar.MONTH, Calendar.LONG));
    symbols.shortMonths = withThirteenth(English.names(Calendar.MONTH, Calendar.SHORT));
    symbols.weekdays = English.names(Calendar.DAY_OF_WEEK, Calendar.LONG);
    symbols.shortWeekdays = English.names(Calendar.DAY_OF_WEEK, Calendar.SHORT);
    symbols.ampms = English.names(Calendar.AM_PM, Calendar.SHORT);
    symbols.localPatternChars = DateFormatSymbols.patternChars;
  }

  static String[] withThirteenth(String[] months) {
    String[] all = Arrays.copyOf(months, 13);
    all[12] = "";
    return all;
  }
}
