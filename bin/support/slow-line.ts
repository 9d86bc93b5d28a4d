/** What `dikast status` and the full-screen view say while this node's own line is the bottleneck. */
export const SLOW_LINE_TEXT = "Your internet connection is slow, so your submissions may take longer.";
