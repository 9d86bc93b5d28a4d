/** An encrypted detail begins with its tag, which depends on all of its content. This much of it is the detail's id. */
export const DETAIL_ID_BYTES = 8;
