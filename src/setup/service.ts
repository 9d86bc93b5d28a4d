/** The operations of making a contest, as the page asks them: everything that comes is checked here. */
import type { SetupOperations, ProblemChange, UploadPiece } from "../api/operations/index.ts";
import { SetupError } from "./errors.ts";
import type { ContestSetup } from "./contest-setup.ts";

type Fields = Readonly<Record<string, unknown>>;
type Answers = {
  readonly [Name in keyof SetupOperations]: (
    setup: ContestSetup,
    request: Fields,
  ) => Promise<SetupOperations[Name]["reply"]>;
};

const TEXT_MAX = 4_000;
const PIECES_MAX = 5_000;
const ITEMS_MAX = 1_000;
const DONE = { type: "done" } as const;

export function isSetupOperation(name: string): name is keyof SetupOperations {
  return Object.hasOwn(ANSWERS, name);
}

/** @throws errors with a `DIKAST_*` code: one sentence */
export async function callSetupOperation(
  setup: ContestSetup,
  name: keyof SetupOperations,
  request: Fields,
): Promise<unknown> {
  return await ANSWERS[name](setup, request);
}

const ANSWERS: Answers = {
  drafts: async (setup) => ({ type: "drafts", drafts: await setup.drafts() }),
  make: async (setup, request) => {
    const isNew = request["name"] !== undefined;
    await setup.make(isNew ? { name: textIn(request, "name") } : { folder: textIn(request, "folder") });
    return DONE;
  },
  making: async (setup, { fresh }) => ({ type: "making", making: await setup.view(fresh === true) }),
  "upload-begin": async (setup, request) => ({
    type: "upload",
    upload: await setup.beginUpload(numberIn(request, "files"), numberIn(request, "bytes")),
  }),
  "upload-pieces": async (setup, request) => {
    await setup.takePieces(textIn(request, "upload"), piecesIn(request));
    return DONE;
  },
  "upload-end": async (setup, request) => ({
    type: "taken",
    ...(await setup.endUpload(textIn(request, "upload"), request["replace"] === true)),
  }),
  "set-setting": async (setup, request) => {
    await setup.set(textIn(request, "key"), valueIn(request));
    return DONE;
  },
  "change-problem": async (setup, request) => {
    await setup.changeProblem(textIn(request, "problem"), changeIn(request));
    return DONE;
  },
  // tidy-allow: a released name.
  mend: async (setup, request) => {
    const value = request["value"] === undefined ? undefined : textIn(request, "value");
    await setup.fix(nullableIn(request, "problem"), nullableIn(request, "rule"), { value, file: fileIn(request) });
    return DONE;
  },
  preview: async (setup, request) => ({ type: "preview", page: await setup.preview(textIn(request, "problem")) }),
  rehearse: async (setup, request) => {
    await setup.rehearse(request["participants"] === null ? null : numberIn(request, "participants"));
    return DONE;
  },
  "open-registration": async (setup, request) => {
    await setup.openRegistration(numberIn(request, "port"), textIn(request, "announce"), request["isNew"] === true);
    return DONE;
  },
};

function textIn(fields: Fields, name: string): string {
  const value = fields[name];
  if (typeof value !== "string" || value.length > TEXT_MAX || !value.isWellFormed()) throw malformed(name);
  return value;
}

function nullableIn(fields: Fields, name: string): string | null {
  return fields[name] === null ? null : textIn(fields, name);
}

function numberIn(fields: Fields, name: string): number {
  const value = fields[name];
  if (typeof value !== "number" || !Number.isSafeInteger(value)) throw malformed(name);
  return value;
}

function valueIn(fields: Fields): string | readonly string[] | null {
  const { value } = fields;
  if (!Array.isArray(value)) return nullableIn(fields, "value");
  if (value.length > ITEMS_MAX) throw malformed("value");
  return value.map((item) => textIn({ value: item as unknown }, "value"));
}

function piecesIn({ pieces }: Fields): readonly UploadPiece[] {
  if (!Array.isArray(pieces) || pieces.length > PIECES_MAX) throw malformed("pieces");
  return pieces.map((piece: unknown) => {
    const fields = fieldsOf(piece, "pieces");
    const { bytes } = fields;
    if (typeof bytes !== "string") throw malformed("pieces");
    return { path: textIn(fields, "path"), at: numberIn(fields, "at"), bytes };
  });
}

function fileIn({ file }: Fields): { readonly name: string; readonly bytes: Uint8Array } | undefined {
  if (file === undefined) return undefined;
  const fields = fieldsOf(file, "file");
  const { source } = fields;
  if (typeof source !== "string") throw malformed("file");
  return { name: textIn(fields, "name"), bytes: Buffer.from(source, "base64") };
}

const RGB = /^#[0-9a-f]{6}$/i;
const TIME_MS_MAX = 600_000;

function changeIn(request: Fields): ProblemChange {
  const change = fieldsOf(request["change"], "change");
  switch (change["type"]) {
    case "move":
      return { type: "move", to: numberIn(change, "to") };
    case "label":
      return { type: "label", label: textIn(change, "label").trim() };
    case "name":
      return { type: "name", name: textIn(change, "name").trim() };
    case "color": {
      const rgb = textIn(change, "rgb");
      if (!RGB.test(rgb)) throw malformed("rgb");
      return { type: "color", rgb };
    }
    case "time": {
      const timeMs = change["timeMs"] === null ? null : numberIn(change, "timeMs");
      if (timeMs !== null && (timeMs <= 0 || timeMs > TIME_MS_MAX))
        throw new SetupError("DIKAST_API_MALFORMED", `the time limit must be between 1 ms and ${TIME_MS_MAX / 1000} s`);
      return { type: "time", timeMs };
    }
    case "points":
    case "submissions": {
      const count = change["count"] === null ? null : numberIn(change, "count");
      return { type: change["type"], count };
    }
    case "leave-out":
    case "take-in":
      return { type: change["type"] };
    default:
      throw malformed("change");
  }
}

function fieldsOf(value: unknown, name: string): Fields {
  if (typeof value !== "object" || value === null) throw malformed(name);
  return value as Fields;
}

function malformed(name: string): SetupError {
  return new SetupError("DIKAST_API_MALFORMED", `\`${name}\` is not as it should be`);
}
