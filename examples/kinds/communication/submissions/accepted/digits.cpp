// Each postcard has two digits of x, and their place in its hundreds.
#include <iostream>
#include <string>

int main() {
    const int place[] = {1, 100, 10000};
    std::string role;
    int rounds;
    std::cin >> role >> rounds;
    while (rounds--) {
        int x = 0, count, card;
        if (role == "ada") {
            std::cin >> x;
            std::cout << 3;
            for (int i = 0; i < 3; i++) std::cout << ' ' << 100 * i + x / place[i] % 100;
        } else {
            for (std::cin >> count; count--; x += card % 100 * place[card / 100]) std::cin >> card;
            std::cout << x;
        }
        std::cout << std::endl;
    }
}
