/** A sample as a statement shows it. */
export type Sample =
  | {
      readonly type: "run";
      readonly name: string;
      readonly input: string;
      readonly answer: string;
      /** True if the text was truncated. */
      readonly cut: boolean;
    }
  | {
      readonly type: "interaction";
      readonly name: string;
      /** `pass` starts at 1, and only multi-pass problems have more. */
      readonly turns: readonly {
        readonly from: "judge" | "submission";
        readonly text: string;
        readonly pass: number;
      }[];
    };
