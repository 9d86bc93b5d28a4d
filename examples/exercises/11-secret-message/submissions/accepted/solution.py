word = input()
shift = int(input())
alphabet = "abcdefghijklmnopqrstuvwxyz"
hidden = ""
for letter in word:
    hidden += alphabet[(alphabet.index(letter) + shift) % 26]
print(hidden)
