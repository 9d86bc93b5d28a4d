/** The built-in comparisons of DMOJ and Hydro that the default validator cannot express, as small checkers. */
import type { Checker } from "./draft.ts";

/** Each `share` is a C++ expression for the share of the points, given the strings `output` and `answer`. */
const COMPARISONS = {
  exactLines: {
    description: "lines must be equal, including their spaces",
    share: 'split(ended(output), "\\n", true) == split(ended(answer), "\\n", true)',
  },
  trimmedLines: {
    description: "lines must be equal, apart from spaces at their ends",
    share: 'each(split(output, "\\r\\n", true), trim_end) == each(split(answer, "\\r\\n", true), trim_end)',
  },
  trimmedFilledLines: {
    description: "lines must be equal, apart from spaces at their ends and empty lines",
    share: "each(lines(output), trim_end) == each(lines(answer), trim_end)",
  },
  countedLines: { description: "each correct line gives points", share: "correct_share(lines(output), lines(answer))" },
  sortedLines: {
    description: "lines can be in any order",
    share: "sorted(each(lines(output), squeeze)) == sorted(each(lines(answer), squeeze))",
  },
  sortedWords: {
    description: "words can be in any order",
    share: "sorted(split(output, SPACE)) == sorted(split(answer, SPACE))",
  },
  sortedLetters: {
    description: "characters can be in any order and letter case",
    share: "sorted(letters(output)) == sorted(letters(answer))",
  },
} as const;

export function lineChecker(comparison: keyof typeof COMPARISONS): Checker {
  const { description, share } = COMPARISONS[comparison];
  const source = `${HELPERS}
int main(int, char** argv) {
    Text answer = read(argv[2]), output = read(argv[3]);
    std::printf("%.9f\\n", double(${share}));
}
`;
  return { convention: "cms", source, headers: new Map(), description };
}

const HELPERS = String.raw`using Text = std::string;
using Texts = std::vector<Text>;
const char* const SPACE = " \t\r\n\v\f";

Text read(const char* file) {
    std::ifstream stream(file, std::ios::binary);
    return Text(std::istreambuf_iterator<char>(stream), {});
}
Texts split(const Text& text, const char* separators, bool keeps_empty = false) {
    Texts parts;
    for (std::size_t from = 0, to; from <= text.size(); from = to + 1) {
        to = std::min(text.find_first_of(separators, from), text.size());
        if (keeps_empty || to > from) parts.push_back(text.substr(from, to - from));
    }
    return parts;
}
Texts lines(const Text& text) { return split(text, "\r\n"); }
Text ended(Text text) {
    text.erase(std::remove(text.begin(), text.end(), '\r'), text.end());
    return text.empty() || text.back() == '\n' ? text : text + '\n';
}
Text trim_end(const Text& text) { return text.substr(0, text.find_last_not_of(SPACE) + 1); }
Text trim(const Text& text) { return trim_end(text.substr(std::min(text.find_first_not_of(SPACE), text.size()))); }
Text squeeze(const Text& text) {
    Text joined;
    for (const Text& word : split(text, SPACE)) joined += word + ' ';
    return joined;
}
Text letters(const Text& text) {
    Text kept;
    for (unsigned char letter : text)
        if (!std::isspace(letter)) kept += char(std::tolower(letter));
    return kept;
}
Texts each(Texts texts, Text (*change)(const Text&)) {
    for (Text& text : texts) text = change(text);
    return texts;
}
template <class Items> Items sorted(Items items) {
    std::sort(items.begin(), items.end());
    return items;
}
double correct_share(const Texts& output, const Texts& answer) {
    if (output.size() > answer.size()) return 0;
    double correct = 0;
    for (std::size_t i = 0; i < output.size(); i++) correct += trim(output[i]) == trim(answer[i]);
    return answer.empty() ? 1 : correct / answer.size();
}
`;
