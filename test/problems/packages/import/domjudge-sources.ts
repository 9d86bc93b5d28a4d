/** DOMjudge's problems and executables, as juries keep them. */
import { zipOf } from "../../../support/zips.ts";

export const zipped = (files) => zipOf(Object.entries(files).map(([name, content]) => ({ name, content })));

/** The task is to print two positive numbers with the given sum. */
export const PARTS = {
  "domjudge-problem.ini": "name=Two Parts\ntimelimit=1\n",
  "problem.txt": "Print two positive numbers that have the given sum.\n",
  "data/sample/1.in": "9\n",
  "data/sample/1.ans": "1 8\n",
  "data/secret/1.in": "40\n",
  "data/secret/1.ans": "1 39\n",
};

export const COMPARE = {
  build: "#!/bin/sh\n",
  run: '#!/bin/sh\nexec python3 "$(dirname "$0")/compare.py" "$@"\n',
  "compare.py": "import sys\nsys.exit(42 if sum(map(int, input().split())) == int(open(sys.argv[1]).read()) else 43)\n",
};

/** The wrapper for a checker that prints what is wrong. */
export const diffWrapper = (program, interpreter = "") => `#!/bin/sh
CHECK_PROGRAM="\${SCRIPTPATH}/${program}"
${interpreter}"$CHECK_PROGRAM" "$TESTIN" "$TESTOUT" < /dev/stdin > "$DIFFOUT"
if [ -s "$DIFFOUT" ]; then
\texit 43
else
\texit 42
fi
`;

export const runWrapper = (args) => `#!/bin/sh\nexec ../dj-bin/runpipe \${DEBUG:+-v} "$MYDIR/runjury" ${args} = "$@"\n`;
