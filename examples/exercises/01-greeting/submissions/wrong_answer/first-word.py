name = input().split()[0]
print("Hello, " + name + "!")
