/** The one list of the desk's sections. */
import { CONTEST } from "./contest.ts";
import type { Declaration } from "./declaration.ts";
import { GRADES } from "./grades.ts";
import { HALL } from "./hall.ts";
import { MAIL } from "./mail.ts";
import { MEMBERS } from "./members.ts";
import { PEOPLE } from "./people.ts";

export type { Declaration, Merge } from "./declaration.ts";

type Sections = typeof PEOPLE & typeof MEMBERS & typeof GRADES & typeof HALL & typeof MAIL & typeof CONTEST;
export const SECTIONS: Sections = { ...PEOPLE, ...MEMBERS, ...GRADES, ...HALL, ...MAIL, ...CONTEST };

export type AnyName = keyof Sections;
/** The sections with a value for each id. */
export type SectionName = { [N in AnyName]: Sections[N]["key"] extends `${string}/` ? N : never }[AnyName];
/** The sections with a single value. */
export type SettingName = Exclude<AnyName, SectionName>;
export type ValueOf<N extends AnyName> = Exclude<ReturnType<Sections[N]["shape"]["read"]>, undefined>;

export const DECLARED: readonly (Declaration & { readonly name: AnyName })[] = (Object.keys(SECTIONS) as AnyName[]).map(
  (name) => ({ ...SECTIONS[name], name }),
);
const BY_KEY = new Map(DECLARED.map((section) => [section.key, section]));

/** Undefined for an entry that only an earlier release has used. It is kept, and nothing reads it. */
export function sectionOfKey(key: string): (typeof DECLARED)[number] | undefined {
  const first = key.indexOf("/") + 1;
  const second = key.indexOf("/", first) + 1;
  return BY_KEY.get(key) ?? BY_KEY.get(key.slice(0, second)) ?? BY_KEY.get(key.slice(0, first));
}
