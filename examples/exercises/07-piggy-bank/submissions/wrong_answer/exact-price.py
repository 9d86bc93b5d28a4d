price = int(input())
days = 0
saved = 0
while saved <= price:
    days += 1
    saved += days
print(days)
