// The arguments name the pipes from and to Ada, then those from and to Ben. The test is on standard input.
// The share of the points goes to standard output, and a message for the contestant to standard error.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <random>
#include <vector>

[[noreturn]] void finish(double share, const char* message) {
    std::printf("%g\n", share);
    std::fprintf(stderr, "%s\n", message);
    std::exit(0);
}

int readNumber(FILE* from, int max, const char* message) {
    int number;
    if (std::fscanf(from, "%d", &number) != 1 || number < 0 || number > max) finish(0, message);
    return number;
}

int main(int, char** argv) {
    FILE *toAda = std::fopen(argv[2], "w"), *fromAda = std::fopen(argv[1], "r");
    FILE *toBen = std::fopen(argv[4], "w"), *fromBen = std::fopen(argv[3], "r");
    int rounds, x, most = 0;
    if (std::scanf("%d", &rounds) != 1) return 1;
    std::fprintf(toAda, "ada %d\n", rounds);
    std::fprintf(toBen, "ben %d\n", rounds);
    std::mt19937 random(rounds);
    while (rounds-- > 0) {
        if (std::scanf("%d", &x) != 1) return 1;
        std::fprintf(toAda, "%d\n", x);
        std::fflush(toAda);
        std::vector<int> cards(readNumber(fromAda, 20, "Ada must send 0 to 20 postcards"));
        for (int& card : cards) card = readNumber(fromAda, 999, "A postcard must have a number from 0 to 999");
        most = std::max(most, int(cards.size()));
        std::shuffle(cards.begin(), cards.end(), random);
        std::fprintf(toBen, "%d", int(cards.size()));
        for (int card : cards) std::fprintf(toBen, " %d", card);
        std::fprintf(toBen, "\n");
        std::fflush(toBen);
        if (readNumber(fromBen, 999999, "Ben did not print a valid number") != x) finish(0, "Ben printed another number");
    }
    if (most > 3) finish(0.5, "Ada sent more than three postcards");
    finish(1, "Correct");
}
