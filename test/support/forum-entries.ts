/** Signed entries for a forum, without a running contest. */
import assert from "node:assert/strict";
import { contestIdOf, signManifest } from "../../protocol/model/index.ts";
import { plainManifest } from "../../sim/contest/plain-manifest.ts";
import { formatInvite } from "../../src/node/config/index.ts";
import { signEntry } from "../../src/node/directory/index.ts";
import { fastSigner, fastVerifier } from "../../src/node/identity/index.ts";
import { secretKeyFor } from "./keys.ts";

export const signerOf = (name) => fastSigner(secretKeyFor(name));
export const ORGANIZER = signerOf("organizer");
const ADDRESSES = ["/ip4/127.0.0.1/tcp/9000"];

export function roundNamed(name, fields = {}) {
  const sages = [{ id: ORGANIZER.id, addresses: ADDRESSES }];
  const manifest = signManifest(ORGANIZER, { ...plainManifest(ORGANIZER.id), name, sages, ...fields });
  const contest = contestIdOf(manifest);
  let at = Date.now();
  const entry = ({ signer = ORGANIZER, startsAt = null, authorities = [], opening, ...more } = {}) => {
    const invite = formatInvite({
      contest,
      sages: [{ id: signer.id, addresses: ADDRESSES }],
      token: null,
      protocol: 6,
    });
    at += 1;
    const usual = { description: "", organizer: "Olga", durationMs: 7_200_000, registered: 0, guestsUrl: null };
    const details = { ...usual, results: null, at, ...more };
    const signed = signEntry(signer, fastVerifier, { manifest, invite, startsAt, authorities, details, opening });
    assert.ok(typeof signed !== "string", signed);
    return signed;
  };
  return { contest, manifest, entry };
}
