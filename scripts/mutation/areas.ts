/** The code that guards authority and data, and the tests that are most likely to catch a fault in it. */

export interface Area {
  readonly sources: readonly string[];
  /** Other files that reach a mutant run after these. */
  readonly nearestTests: RegExp;
}

export const AREAS: Readonly<Record<string, Area>> = {
  certificates: { sources: ["protocol/ledger/certificates/*.ts"], nearestTests: /^test\/protocol\/ledger\// },
  forks: {
    sources: ["protocol/ledger/{fork-choice,forks}.ts", "sessions/log/forks.ts", "sessions/joining/rival-list.ts"],
    nearestTests: /fork|branch|rival/,
  },
  rights: {
    sources: ["src/api/operations/{router,table}.ts", "src/servers/helpers/{scoped,sealed}-backend.ts"],
    nearestTests: /^test\/src\/api\/|helper/,
  },
  takeover: {
    sources: ["src/host/takeover/*.ts", "src/node/escrow/*.ts", "sessions/recovery/takeover.ts"],
    nearestTests: /takeover|escrow|standby/,
  },
  damage: { sources: ["src/host/damage/*.ts", "sessions/repair/fence.ts"], nearestTests: /damage|fence|lost/ },
  backup: { sources: ["src/host/backup/*.ts"], nearestTests: /backup/ },
  identity: { sources: ["src/classroom/rules/roster/{identity,clues}.ts"], nearestTests: /identity|who-is-who/ },
  grades: { sources: ["src/classroom/rules/grades/*.ts"], nearestTests: /grade|marks|platforms/ },
};
