/**
 * Since protocol 7: how decisions and questions spread before there is a log (administration.md, "Before the start").
 */
import { boolean, bytes, integer, list, struct } from "../codec.ts";
import { signedMessage } from "../signing.ts";
import { INSTANT_MAX } from "./manifest.ts";

export const LOBBY_DECISIONS_MAX = 2_000;
export const LOBBY_QUESTIONS_MAX = 1_000;
/** A collision would only hide one fact from one node until the start. */
export const SHORT_ID_BYTES = 8;
export const LOBBY_IDS_BYTES_MAX = SHORT_ID_BYTES * (LOBBY_DECISIONS_MAX + LOBBY_QUESTIONS_MAX);
export const LOBBY_FACTS_MAX = 256;
export const LOBBY_FACTS_BYTES_MAX = 512 * 1024;

/** The beginnings of the ids that the sender has. `at` makes each announcement new to gossip. */
export const lobbyIds = struct({ at: integer(0, INSTANT_MAX), ids: bytes(LOBBY_IDS_BYTES_MAX), isReply: boolean });

/** Decisions, questions and their authors' admissions. Their own signatures authenticate them. */
export const lobbyFacts = struct({ messages: list(signedMessage, LOBBY_FACTS_MAX) });
