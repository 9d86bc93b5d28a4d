/** The number of sessions for which the beacon has preimages: more than a day of one-minute sessions. */
export const BEACON_LINKS = 4_096;
