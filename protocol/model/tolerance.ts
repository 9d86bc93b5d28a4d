/**
 * What the one-click fix for decimal answers sets. C++ prints six significant digits by default, which can be off by
 * 5e-6, and pupils often print four decimals. A tolerance of 1e-6 would reject both.
 */
export const USUAL_TOLERANCE = 1e-4;
