/** Small problems in other judges' formats. Each asks for the sum of two numbers. */
import { zipOf } from "../../../support/zips.ts";

const SUMS = [
  ["1 2\n", "3\n"],
  ["10 20\n", "30\n"],
  ["100 200\n", "300\n"],
] as const;

function tests(input: (index: number) => string, answer: (index: number) => string): Record<string, string> {
  return Object.fromEntries(
    SUMS.flatMap(([question, sum], index) => [
      [input(index), question],
      [answer(index), sum],
    ]),
  );
}

/** A checker that gives half of the points for an answer that is one too large. */
function checker(answer: number, output: number, report: string): string {
  return `#include <cstdio>\n#include <fstream>\nint main(int, char** argv) {
  long expected = 0, given = 0;
  std::ifstream(argv[${answer}]) >> expected;
  std::ifstream(argv[${output}]) >> given;
  double share = given == expected ? 1 : given == expected + 1 ? 0.5 : 0;
  ${report}\n}\n`;
}

export const CMS = {
  "task.yaml": 'name: sum\ntitle: Sum\ntime_limit: 1.5\nmemory_limit: 64\nn_input: 3\ninfile: ""\noutfile: ""\n',
  "gen/GEN": "# A comment\n#ST: 40\n1\n#COPY: gen/2.txt\n\n# ST: 60\n3\n",
  ...tests(
    (i) => `input/input${i}.txt`,
    (i) => `output/output${i}.txt`,
  ),
  "check/checker.cpp": checker(2, 3, 'std::printf("%f\\n", share);'),
  "sol/grader.cpp":
    '#include <cstdio>\n#include "sum.h"\nint main() { long a, b; scanf("%ld%ld", &a, &b); printf("%ld\\n", add(a, b)); }\n',
  "sol/grader.py": "import sum\nprint(sum.add(*map(int, input().split())))\n",
  "sol/sum.h": "long add(long a, long b);\n",
  "sol/solution.py": "def add(a, b): return a + b\n",
  "sol/half.cpp": '#include "sum.h"\nlong add(long a, long b) { return a + b + (a == 10); }\n',
  "sol/solution.pas": "",
  "statement/statement.pdf": "%PDF-1.4\n",
};

export const TPS = {
  "problem.json":
    '{\n\t"name": "sum",\n\t"title": "Sum",\n\t"memory_limit": 64,\n\t"time_limit": 1.5,\n\t"type": "Batch"\n}',
  "subtasks.json":
    '{"subtasks": {"large": {"index": 2, "score": 60}, "samples": {"index": 0, "score": 0}, "small": {"index": 1, "score": 40}}}',
  "tests/mapping": "samples 0-01\nsmall 0-01\nsmall 1-01\nlarge 0-01\nlarge 1-01\nlarge 2-01\n",
  ...tests(
    (i) => `tests/${i}-01.in`,
    (i) => `tests/${i}-01.out`,
  ),
  "solutions.json": '{"sum.py": {"verdict": "model_solution"}, "small.py": {"verdict": "incorrect"}}',
  "solution/sum.py": "print(sum(map(int, input().split())))\n",
  "solution/small.py": "print(sum(map(int, input().split())) % 100)\n",
  "statement/index.md": "# Sum\n\nAdd.",
};

export const DMOJ = {
  "init.yml": `archive: sum.zip
checker: { name: bridged, args: { files: check.cpp, lang: CPP17, type: coci } }
signature_grader: { entry: handler.c, header: sum.h }
test_cases:
- { in: 0.in, out: 0.out, points: 10 }
- { batched: [{ in: 1.in, out: 1.out }], points: 30 }
- { batched: [{ in: 2.in, out: 2.out }], points: 60, dependencies: [1] }
`,
  "sum.zip": zipOf(
    Object.entries(
      tests(
        (i) => `${i}.in`,
        (i) => `${i}.out`,
      ),
    ).map(([name, content]) => ({ name, content })),
  ),
  "check.cpp": checker(3, 2, 'std::fprintf(stderr, "partial %d/2\\n", int(2 * share)); return 7;'),
  "handler.c": CMS["sol/grader.cpp"].replace("cstdio", "stdio.h"),
  "sum.h": CMS["sol/sum.h"],
  "solution.cpp": "long add(long a, long b) { return a + b + (a == 1); }\nint main() {}\n",
};

export const HYDRO = {
  "problem.yaml": "title: 求和\npid: P7\ntag: [math]\n",
  "problem_zh.md": "求和。![](file://map.png)\n\n```input1\n1 2\n```\n\n```output1\n3\n```\n",
  "additional_file/map.png": "png",
  "testdata/config.yaml": `time: 1500ms\nmemory: 64m\nchecker_type: lemon\nchecker: check.cc\ntime_limit_rate: { py.py3: 2 }
subtasks:
- { id: 1, score: 40, type: sum, cases: [{ input: s0.in, output: s0.out }, { input: s1.in, output: s1.out }] }
- { id: 2, if: [1], cases: [{ input: s2.in, output: s2.out }] }
`,
  "testdata/check.cc": checker(3, 2, 'std::fprintf(std::fopen(argv[5], "w"), "%f", share * std::atof(argv[4]));'),
  ...tests(
    (i) => `testdata/s${i}.in`,
    (i) => `testdata/s${i}.out`,
  ),
  "std/half.py": "a, b = map(int, input().split())\nprint(a + b + (a == 1))\n",
};

export const FPS = {
  "sum.xml": `<?xml version="1.0" encoding="UTF-8"?>\n<!DOCTYPE fps PUBLIC "-//freeproblemset//EN" "fps.dtd">
<fps version="1.4"><item><title><![CDATA[Sum]]></title><time_limit unit="ms">1500</time_limit>
<memory_limit unit="kb">65536</memory_limit><description><![CDATA[<p>Add. <img src="/upload/image/a.png">]]></description>
<img><src>http://example.org/upload/image/a.png</src><base64>cG5n</base64></img>
<sample_input>1 2</sample_input><sample_output>3</sample_output>
<test_input><![CDATA[ 1 2]]></test_input><test_output>3</test_output><test_input>5 7</test_input><test_output>12</test_output>
<spj language="C++"><![CDATA[${checker(2, 3, "return share < 1;")}]]></spj>
<solution language="Python">print(sum(map(int, input().split())))</solution><solution language="Python">print(3)</solution>
</item><item><title>Quiz</title></item></fps>`,
};
