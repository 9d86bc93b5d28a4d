age = int(input())
if age < 6:
    print(0)
elif age <= 17 or age >= 65:
    print(4)
else:
    print(9)
