/** The type of a translation: the keys of `en.ts` with any strings. */
import type { en } from "./en.ts";

type Widened<T> = T extends string
  ? string
  : T extends (...values: infer Values) => string
    ? (...values: Values) => string
    : { readonly [Key in keyof T]: Widened<T[Key]> };

export type Texts = Widened<typeof en>;
