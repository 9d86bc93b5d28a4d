/** The files of a submission as the page shows them. Browsers load this file too. */
import type { SourceFile } from "../../../protocol/model/index.ts";
import { previewOfAnswers } from "../../../protocol/model/answers.ts";
import { utf8In } from "../../../protocol/model/decoding.ts";

export interface SourceReply {
  readonly type: "source";
  /** `text` is null if the file is not valid UTF-8. */
  readonly files: readonly { readonly filename: string; readonly text: string | null; readonly bytes: number }[];
  /** For a guest at a secret level, in place of the files: its submission, in hex. The browser decrypts it. */
  readonly encrypted?: { readonly problem: string; readonly nonce: string; readonly source: string };
}

export function sourceReply(files: readonly SourceFile[]): SourceReply {
  return {
    type: "source",
    files: files.flatMap(
      ({ filename, source }) =>
        previewOfAnswers(source) ?? { filename, text: utf8In(source) ?? null, bytes: source.length },
    ),
  };
}
