/** Draws the description of one run, which the terminal prints too. */
import { type ComponentChildren, Fragment } from "preact";
import { describeCall } from "../../protocol/model/functions/call-report.ts";
import { type DescribedRun, describeRun, type RunSection } from "../../protocol/model/run-description.ts";
import type { SourceFile } from "../editor/files.ts";
import { CopyButton } from "../parts/copy-button.tsx";
import { Turns } from "../problem/samples.tsx";
import { functionTexts } from "../texts/en/functions.ts";
import { t } from "../texts/index.ts";
import { checkerText } from "./checker-text.ts";
import { Difference } from "./difference.tsx";
import { withLinks } from "./line-link.tsx";

interface RunSectionsProps {
  readonly run: DescribedRun;
  /** The explanation. */
  readonly cause?: ComponentChildren;
  readonly files?: readonly SourceFile[] | undefined;
  /** Says that a text is only a beginning. */
  readonly cutText?: string;
}

export function RunSections(props: RunSectionsProps) {
  return (
    <>
      {describeRun(props.run).map((section) => (
        <Fragment key={section.type}>{sectionView(section, props)}</Fragment>
      ))}
    </>
  );
}

function sectionView(section: RunSection, { run, cause, files, cutText }: RunSectionsProps): ComponentChildren {
  switch (section.type) {
    case "call":
      return <p class="remark call">{describeCall(section.call, functionTexts())}</p>;
    case "remark":
      return <p class="remark">{checkerText(run, section.text)}</p>;
    case "cause":
      return cause;
    case "input":
      return <Output title={run.call ? t().problems.arguments : t().problems.input} text={section.text} isLow />;
    case "output":
      return <Output title={t().run.output} text={section.text} />;
    case "result":
      return <Output title={t().problems.result} text={section.text} />;
    case "printed":
      return <Output title={functionTexts().printed} text={section.text} />;
    case "errors":
      return <Output title={t().run.errors} text={section.text} files={files} />;
    case "difference":
      return <Difference mine={section.output} expected={section.expected} mismatch={run.mismatch} />;
    case "turns":
      return <Turns turns={section.turns} />;
    case "cut":
      return <p class="muted small">{cutText ?? t().run.cut}</p>;
  }
}

interface OutputProps {
  readonly title: string;
  readonly text: string;
  /** It scrolls sooner, so that what follows stays in view. */
  readonly isLow?: boolean;
  /** Where the text names a line of these files, it leads to the editor. */
  readonly files?: readonly SourceFile[] | undefined;
}

export function Output({ title, text, files, isLow = false }: OutputProps) {
  return (
    <section class={isLow ? "output low" : "output"}>
      <div class="output-head">
        <h3>{title}</h3>
        {text !== "" && <CopyButton text={text} label={title} />}
      </div>
      {text === "" ? (
        <p class="muted">{t().run.noOutput}</p>
      ) : (
        <pre tabIndex={0}>{files ? withLinks(text, files) : text}</pre>
      )}
    </section>
  );
}
