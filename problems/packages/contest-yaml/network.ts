/** The settings that say who takes part and how the network works. */
import type { StatedSettings } from "../../../protocol/contest/settings/index.ts";
import { parseHash, parseNodeId } from "../../../protocol/model/ids.ts";
import type { ContestNetwork, SageEntry } from "../contest-model.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import { CONTEST_KEYS } from "./keys.ts";
import { isSecretLevel } from "../../../protocol/model/secrecy.ts";

/** The limits of a manifest. */
const ALLOWED_MAX = 1000;
const OTHER_SAGES_MAX = 30;

const WINDOW_NEEDS_SECRECY =
  '"individual_window" needs "evaluators: organizers" or "evaluators: solvers": otherwise every machine would ' +
  "have the problems before its owner starts";

export function readNetwork(map: YamlMap, stated: StatedSettings): ContestNetwork {
  const allowed = map.get(...CONTEST_KEYS.allowed);
  if (stated.registration !== "allow-list") allowed?.fail('"allow_list" needs "registration: allow-list"');
  else if (allowed === undefined)
    map.get(...CONTEST_KEYS.registration)?.fail('registration is "allow-list", but "allow_list" is missing');
  if (stated.window !== undefined && !isSecretLevel(stated))
    map.get(...CONTEST_KEYS.evaluators)?.fail(WINDOW_NEEDS_SECRECY);
  if (stated.exam === true && stated.evaluators !== "organizers")
    map
      .get(...CONTEST_KEYS.evaluators)
      ?.fail('an exam needs "evaluators: organizers", so that no other machine has its problems');
  return {
    allowed: readAllowed(allowed),
    sages: readSages(map.get(...CONTEST_KEYS.sages)),
  };
}

function readAllowed(value: YamlValue | undefined): readonly string[] | undefined {
  if (value === undefined) return undefined;
  const items = value.list();
  if (items.length === 0 || items.length > ALLOWED_MAX) value.fail(`"allow_list" must list 1 to ${ALLOWED_MAX} nodes`);
  return [...new Set(items.map(readNode))];
}

function readNode(item: YamlValue): string {
  return parseNodeId(item.string()) ?? item.expected("a node's id as `dikast init` prints it (16Uiu2…)");
}

function readSages(value: YamlValue | undefined): readonly SageEntry[] | undefined {
  if (value === undefined) return undefined;
  const items = value.list();
  if (items.length > OTHER_SAGES_MAX) value.fail(`"sages" may list at most ${OTHER_SAGES_MAX} sages`);
  const sages = items.map((item): SageEntry => {
    const map = item.map();
    const strange = map.unknown(["id", "addresses", "address", "beacon"])[0];
    if (strange !== undefined) item.fail(strange.message);
    const given = map.get("addresses", "address") ?? item.fail('a sage needs "addresses"');
    const addresses = (given.isList ? given.list() : [given]).map(readAddress);
    const beacon = map.get("beacon");
    return {
      id: readNode(map.get("id") ?? item.fail('a sage needs an "id"; `dikast sage card` prints what belongs here')),
      addresses,
      beacon:
        beacon && (parseHash(beacon.string()) ?? beacon.expected("64 hex digits, as `dikast sage card` prints them")),
    };
  });
  if (new Set(sages.map(({ id }) => id)).size !== sages.length) value.fail("a sage is listed twice");
  return sages;
}

function readAddress(item: YamlValue): string {
  const text = item.string().replace(/\/p2p\/[^/]+$/, "");
  return /^\/(ip4|ip6|dns|dns4|dns6)\/[^/]+\/tcp\/\d{1,5}$/.test(text)
    ? text
    : item.expected("an address such as /ip4/192.0.2.7/tcp/9000");
}
