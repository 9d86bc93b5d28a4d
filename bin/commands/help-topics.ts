/** What `dikast --help` ends with, and the topics of `dikast help` that are not commands. */

export const AFTER_HELP = `
Examples:
  dikast demo                           try a whole contest on this machine
  dikast sage --contest my-contest/     host a contest and print its invite
  dikast join dikast://…                join a contest
  dikast submit sum.cpp --problem A --watch

More help:
  dikast help manual                    the guides; or help --search WORDS
  dikast help --all                     every command
  dikast help conventions               words and flags that commands share
  dikast help exit-codes                exit codes and --json, for scripts
  dikast help settings                  the data directory and dikast.yaml
`;

export const HELP_TOPICS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    conventions: `These words and flags mean the same in every command that has them:

  new              create something, such as a contest, a class or a token
  add              put someone or something on a list
  -w, --watch      keep running, and show what changes
  -y, --yes        go ahead without asking or previewing
  --force          go ahead although a safety check has failed
  --dry-run        show what would happen, and change nothing
  -o, --out        the file or folder to write
  -p, --problem    a problem, by letter or short name
  -l, --language   a language

\`create\` is another name for \`new\`. --data-dir and --json can also come before
a command that has them.
`,
    "exit-codes": `Exit codes:
  0    success; for \`submit --watch\`, the solution was accepted
  1    the command failed; the message says why
  2    the command line is invalid
  3    the command ran, but the result is negative: a verdict other than
       AC, an invalid archive, or an unexpected verdict in \`demo --once\`
  130  interrupted

With --json, every line of standard output is a JSON object with a "type" field.
Errors have the type "error" and a "code".
`,
    settings: `Settings come from the command line first, then from the environment (DIKAST_…),
then from dikast.yaml in the data directory or the working directory. The data
directory is ~/.dikast unless you set --data-dir or DIKAST_DATA_DIR.
`,
  }),
);
