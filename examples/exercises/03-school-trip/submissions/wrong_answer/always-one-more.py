people = int(input())
seats = int(input())
print(people // seats + 1)
