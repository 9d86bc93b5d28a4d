/** Limits that short commands need too. Importing them with the messages would load the signing code. */

export const SOURCE_BYTES_MAX = 1024 * 1024;

/** The maximum number of files besides the main one. */
export const COMPANIONS_MAX = 31;

/** The largest message of any kind: the roster of 100,000 members. Kinds have smaller bounds of their own. */
export const MESSAGE_BYTES_MAX = 6 * 1024 * 1024;

export const PAGE_CHARACTERS_MAX = 200;
/** A page's origin and, since protocol 3, a plain sub-path. It has no credentials, query or fragment. */
export const PAGE_ADDRESS = /^https?:\/\/[A-Za-z0-9.:[\]-]+(?:\/[\w~-][\w.~-]*)*$/;
