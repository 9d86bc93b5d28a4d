word = input()
shift = int(input())
print("".join(min(chr(ord(letter) + shift), "z") for letter in word))
