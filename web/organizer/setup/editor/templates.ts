/**
 * The sources from which a checker and an input validator start.
 *
 * A *checker* judges an output, and an *input validator* checks a test's input. As the package format prescribes, both
 * exit with 42 to accept and 43 to reject. A checker's arguments are the input, the answer and a folder for its
 * message.
 */
import type { Language } from "../../../../protocol/model/language.ts";

export type Templates = Readonly<Partial<Record<Language, string>>>;

export const CHECKER_TEMPLATES = {
  python3: `import sys

# Each of these three is a list of words.
test = open(sys.argv[1]).read().split()
answer = open(sys.argv[2]).read().split()
output = sys.stdin.buffer.read().decode(errors="replace").split()

def reject(reason):
    with open(sys.argv[3] + "judgemessage.txt", "w") as file:
        file.write(reason)
    sys.exit(43)

def number(index):
    try:
        return int(output[index])
    except (IndexError, ValueError):
        reject(f"word {index + 1} is not an integer")

# Replace the next two lines with your rule. For two numbers with a given sum:
#   if len(output) != 2 or number(0) + number(1) != int(test[0]):
if output != answer:
    reject("the output is wrong")

sys.exit(42)  # Accepted
`,
  cpp: `#include <bits/stdc++.h>
using namespace std;

string feedback;

[[noreturn]] void reject(const string& reason) {
    ofstream(feedback + "judgemessage.txt") << reason;
    exit(43);
}

// The next word or number of the contestant's output.
template <class T> T next() {
    T value;
    if (!(cin >> value)) reject("the output is too short or malformed");
    return value;
}

int main(int, char** argv) {
    ifstream test(argv[1]), answer(argv[2]);
    feedback = argv[3];

    // Replace the next two lines with your rule. For two numbers with a given sum:
    //   long long n; test >> n;
    //   long long a = next<int>(), b = next<int>();
    //   if (a + b != n) reject("the sum is wrong");
    for (string word; answer >> word;)
        if (next<string>() != word) reject("the output is wrong");

    if (string extra; cin >> extra) reject("the output is too long");
    return 42;  // Accepted
}
`,
} as const satisfies Templates;

export const VALIDATOR_TEMPLATES = {
  python3: `import sys

lines = sys.stdin.read().splitlines()

# Replace these lines with the limits of your statement.
assert len(lines) == 1, "the input must have one line"
n = int(lines[0])
assert 1 <= n <= 10**9, "n is out of range"

sys.exit(42)  # Valid
`,
  cpp: `#include <bits/stdc++.h>
using namespace std;

void require(bool condition, const string& reason) {
    if (condition) return;
    cerr << reason << "\\n";
    exit(43);
}

int main() {
    // Replace these lines with the limits of your statement.
    long long n;
    require(cin >> n && 1 <= n && n <= 1000000000, "n is out of range");

    string extra;
    require(!(cin >> extra), "the input is too long");
    return 42;  // Valid
}
`,
} as const satisfies Templates;
