/**
 * A detail is a submission's results test by test, with the compiler's output. An encrypted one begins with its
 * authentication tag, which depends on all of its content. This many of its first bytes serve as the detail's id.
 */
export const DETAIL_ID_BYTES = 8;
