/**
 * The code behind each promise of docs/promises.md, and the tests that are most likely to catch a fault in it. Whole
 * folders are listed where possible, so that new files join without anyone choosing them.
 */

export interface Area {
  /** Headings of docs/promises.md. */
  readonly promises: readonly string[];
  readonly sources: readonly string[];
  /** These are preferred among the files that reach a mutant. */
  readonly nearestTests: RegExp;
}

export const AREAS: Readonly<Record<string, Area>> = {
  messages: {
    promises: ["One scoreboard", "Secret tests", "Upgrades"],
    sources: [
      "protocol/model/{messages,earlier}/**/*.ts",
      "protocol/model/{batch-signature,bytes,cbor*,codec,hashing,ids,merkle-log,shape,signing,submission-header}.ts",
      "protocol/model/{forgotten,judge-profile,login,protocol-versions,recovery-key,sealed-*,secrecy,signed-score}.ts",
    ],
    nearestTests: /^test\/protocol\/model\/|rights|transcripts/,
  },
  result: {
    promises: ["Outages", "True times", "Final results"],
    sources: ["protocol/result/**/*.ts"],
    nearestTests: /result|facts/,
  },
  ledger: {
    promises: [
      "One scoreboard",
      "No false verdicts",
      "Outages",
      "Final results",
      "Endless loops",
      "Locking out",
      "Audits",
    ],
    sources: ["protocol/ledger/**/*.ts"],
    nearestTests: /^test\/protocol\/ledger\/|facts/,
  },
  scoreboard: {
    promises: ["One scoreboard", "Audits"],
    sources: [
      "protocol/contest/{board,cell,counted,divisions,overrides,ranking,relative,replay,rules,standings}.ts",
      "protocol/contest/{precision,timeline,windows}.ts",
    ],
    nearestTests: /^test\/protocol\/contest\//,
  },
  sessions: {
    promises: [
      "Receipts",
      "Waiting submissions",
      "Outages",
      "True times",
      "No false verdicts",
      "One scoreboard",
      "Final steps",
      "A lost machine",
      "Clean stops",
      "Secret tests",
      "Contestants judge",
      "Locking out",
    ],
    sources: ["sessions/**/*.ts", "sage/**/*.ts"],
    nearestTests: /^test\/(sessions|sage)\//,
  },
  sandbox: {
    promises: ["The sandbox", "Equal verdicts", "Endless loops"],
    sources: [
      "sandbox/wasm/{binary,evaluator,meter,runner,wasi}/**/*.ts",
      "sandbox/docker/**/*.ts",
      "sandbox/judging/{digest,early-stop,grading,group-walk,interruption,judge,limits,test-run}.ts",
    ],
    nearestTests: /^test\/sandbox\//,
  },
  gate: {
    promises: ["Problems judge as stated"],
    sources: ["src/verification/{fit-limit,gate,remembering-judge,trials}.ts"],
    nearestTests: /^test\/src\/verification\//,
  },
  storage: {
    promises: ["Receipts", "Damage", "Secret tests"],
    sources: [
      "system/files/*.ts",
      "src/node/{bundles,driver,identity,packing,store}/**/*.ts",
      "src/node/runtime/{copy-watch,damage,judging,problem-access,restoring,stored-contest,unpacked-*}.ts",
      "src/host/damage/**/*.ts",
    ],
    nearestTests: /^test\/(system|src\/node)\/|damage/,
  },
  audiences: {
    promises: ["Nothing public by accident"],
    sources: ["problems/packages/audiences/**/*.ts", "protocol/contest/field-audiences.ts"],
    nearestTests: /audiences/,
  },
  guests: {
    promises: ["Receipts", "Waiting submissions", "A lost machine", "Guests without the organizer's machine"],
    sources: [
      "src/guest-client/{connection,copies,courier,giving-back,hosts,key,log-checker,outbox,proof-checker,undelivered}.ts",
      "src/host/carrying.ts",
    ],
    nearestTests: /guest/,
  },
  access: {
    promises: ["Strangers", "Eavesdroppers", "Exams", "Secret tests", "Final steps"],
    sources: [
      "src/api/operations/{access,router,table}.ts",
      "src/api/service/{audiences,exams,guest-service,guest-sessions,login-gate}.ts",
      "src/api/handlers/{addresses,devices,finalizing,guarded,logins,membership,source}.ts",
      "src/servers/guests/{addresses,contests,entry-code,listing,reach}.ts",
      "src/servers/helpers/{scoped,sealed}-backend.ts",
      "src/node/roster/logins.ts",
      "src/node/{config/invite,enrollment/exchange}.ts",
      "src/node/readers/*.ts",
      "src/node/network/{port-reach,shared-ports}.ts",
      "src/host/own-reach.ts",
    ],
    nearestTests: /^test\/src\/api\/|helper|reach|readers|strangers/,
  },
  takeover: {
    promises: ["A lost machine", "Locking out"],
    sources: ["src/host/takeover/**/*.ts", "src/node/{escrow,sages}/**/*.ts", "src/node/runtime/authority.ts"],
    nearestTests: /takeover|escrow|standby/,
  },
  audit: { promises: ["Audits"], sources: ["src/archive/**/*.ts"], nearestTests: /archive/ },
  backup: { promises: ["Backups"], sources: ["src/host/backup/**/*.ts"], nearestTests: /backup/ },
  classes: {
    promises: ["Imports", "Erasure", "Edits on two machines"],
    sources: [
      "src/node/desk/{fields,section}.ts",
      "src/classroom/{rules/roster,store}/**/*.ts",
      "src/classroom/operations/erasing.ts",
      "src/api/handlers/erase-work.ts",
      "src/node/roster/editing/*.ts",
    ],
    nearestTests: /classroom|roster|desk|edits-apart/,
  },
  // A file belongs to the first area that lists it, so these have what the others leave over.
  formats: { promises: [], sources: ["protocol/**/*.ts"], nearestTests: /^test\/protocol\// },
  handlers: { promises: [], sources: ["src/api/**/*.ts"], nearestTests: /^test\/src\/api\// },
  classroom: { promises: [], sources: ["src/classroom/**/*.ts"], nearestTests: /classroom/ },
};

/** The folders that a run without targets draws from. The published figure is for all of their code. */
export const DEFAULT_SCOPE: readonly string[] = ["protocol/", "sessions/", "sage/", "src/api/", "src/classroom/"];
