/** A team's keys, encrypted with its generated password, so that any host can sign it in. */
import { type ContestId, fromHex, type TeamEntry } from "../../../protocol/model/index.ts";
import { asGeneratedPassword, locatorOf, vaultSaltOf } from "../../../protocol/model/login.ts";
import { encryptDeterministic } from "../../../protocol/model/secrecy.ts";
import type { Login } from "./records.ts";
import { stretch } from "./stretching.ts";

export async function vaultOf(contest: ContestId, login: Login | null): Promise<Pick<TeamEntry, "vault">> {
  const password = login?.isGenerated === true ? asGeneratedPassword(login.password) : undefined;
  if (login === null || password === undefined) return {};
  const key = await stretch(password, vaultSaltOf(contest, login.username), 32);
  const box = encryptDeterministic(key, fromHex(login.key + (login.loginKey ?? "")));
  return { vault: { locator: locatorOf(key), box } };
}
