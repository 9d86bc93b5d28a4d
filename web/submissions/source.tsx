/** A submission's source code, optionally as a diff against another submission. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { SubmissionView } from "../../sessions/index.ts";
import type { ReplyOf } from "../node.ts";
import { CopyButton } from "../parts/copy-button.tsx";
import { bytes } from "../parts/quantity.ts";
import { duration, wallTime } from "../parts/time.tsx";
import { useResource } from "../use-resource.ts";
import { isOwn, timeOf } from "../state/contest.ts";
import { contestTimeOf } from "../state/time.ts";
import { t } from "../texts/index.ts";
import { describeResult } from "../state/results.ts";

type File = ReplyOf<"source">["files"][number];

interface SourceProps {
  readonly submission: SubmissionView;
  readonly others: readonly SubmissionView[];
}

export function Source({ submission, others }: SourceProps) {
  const words = t().submissions;
  const id = submission.submission;
  const source = useResource("source", { submission: id });
  const comparable = others.filter((each) => each.problem === submission.problem && each.submission !== id);
  const [other, setOther] = useState<string>("");
  const compared = useResource("source", { submission: other });
  const before = other === "" ? null : compared;
  const files = source.value?.files;
  const beforeFiles = before?.value?.files;
  return (
    <section class="source">
      <div class="sheet-head">
        <h2>{words.source}</h2>
        {comparable.length > 0 && (
          <label class="compare">
            {words.compare}
            <select class="input compact" value={other} onChange={(event) => setOther(event.currentTarget.value)}>
              <option value="">{words.compareNone}</option>
              {comparable.map((each) => (
                <option key={each.submission} value={each.submission}>
                  {timeWords(each)} · {describeResult(each).text}
                </option>
              ))}
            </select>
          </label>
        )}
      </div>
      {source.fault !== null && <p class="muted">{words.noSource}</p>}
      {files?.map((file, index) => (
        <FileView
          key={file.filename}
          file={file}
          language={submission.language}
          before={beforeFiles?.find(({ filename }) => filename === file.filename) ?? beforeFiles?.[index]}
        />
      ))}
    </section>
  );
}

function timeWords(submission: SubmissionView): string {
  if (import.meta.site && submission.practice) return wallTime(timeOf(submission));
  const elapsed = contestTimeOf(timeOf(submission), isOwn(submission) ? undefined : submission.submitter);
  return elapsed === null ? "" : duration(elapsed, true);
}

interface FileProps {
  readonly file: File;
  readonly language: SubmissionView["language"];
  readonly before: File | undefined;
}

export function FileView({ file, language, before }: FileProps) {
  const parent = useRef<HTMLDivElement>(null);
  const { text } = file;
  const old = before?.text ?? null;
  useEffect(() => {
    if (text === null || parent.current === null) return;
    let close: (() => void) | undefined;
    let isGone = false;
    void import("../editor/code-viewer.ts").then(({ showCode }) => {
      if (isGone || parent.current === null) return;
      close = showCode(parent.current, { text, old, language, label: file.filename });
    });
    return () => {
      isGone = true;
      close?.();
    };
  }, [text, old, language, file.filename]);
  return (
    <div class="card code-card">
      <div class="output-head">
        <h3>{file.filename}</h3>
        {text !== null && <CopyButton text={text} label={file.filename} />}
      </div>
      {text === null ? <p class="muted padded">{t().submissions.notText(bytes(file.bytes))}</p> : <div ref={parent} />}
    </div>
  );
}
