/**
 * Typical first exercises, with attempts as beginners write them. The first input is the sample, and four are hidden.
 * Each attempt has the points that it deserves (model-labelled). `warning` is what the check says with the defaults.
 */
export const EXERCISES = [
  {
    name: "Double",
    solution: "print(2 * int(input()))",
    inputs: ["4", "0", "2", "-7", "1000"],
    attempts: [
      [100, 'n = int(input("Enter a number: "))\nprint(2 * n)'],
      [
        100,
        '"""Doubles."""\nfrom __future__ import annotations\nif __name__ == "__main__":\n  print(2 * int(input("? ")))',
      ],
      [100, 'print(2 * int(input()))\ninput("Press Enter")'],
      [100, 'print(2 * int(input()))\r\nend = input ("Enter = quit")\r\n\r\n# print it\r\n'],
      [100, "def main():\n  print(2 * int(input()))\n  input()\nmain()\nexit()"],
      [100, "def main():\n  show(2 * int(input())); input()\ndef show(x):\n  print(x)\nmain()"],
      [100, 'while True:\n  print(2 * int(input()))\n  if input("Again? ") != "y": break'],
      [50, 'print(int(input()) ** 2)\ninput("Press Enter")'],
      [50, 'print(int(input("n: ")) ** 2)'],
      [0, 'print(2 * input("n: "))'],
    ],
  },
  {
    name: "Square",
    solution: 'print(int(input("Number: ")) ** 2)',
    inputs: ["3", "0", "5", "-4", "12"],
    attempts: [
      [100, "n = int(input())\nprint(n * n)"],
      [100, '\uFEFFn = int(input("Größe?\\n"))\r\nprint(n * n)\r\nexit()\r\n'],
      [0, "print(int(input()) ^ 2)"],
    ],
  },
  {
    name: "Pyramid",
    solution: 'n = int(input())\nfor i in range(n):\n  print(" " * (n - 1 - i) + "*" * (2 * i + 1))',
    inputs: ["3", "2", "4", "5", "9"],
    warning: "layout-ignored",
    attempts: [
      [100, 'n = int(input("Height: "))\nfor i in range(n):\n  print(("*" * (2 * i + 1)).center(2 * n - 1))\nprint()'],
      [0, 'for i in range(int(input())):\n  print("*" * (2 * i + 1), end=" ")'],
      [0, 'for i in range(int(input())):\n  print("*" * (2 * i + 1))'],
    ],
  },
  {
    name: "Shout",
    solution: "print(input().upper())",
    inputs: ["hello", "good morning", "Python", "a", "mIxEd"],
    warning: "case-ignored",
    attempts: [
      [100, 'text = input("Say something: ")\nprint(text.upper())'],
      [0, "text = input()\ntext.upper()\nprint(text)"],
      [25, "print(input().capitalize())"],
    ],
  },
  {
    name: "Times table",
    solution: "n = int(input())\nfor a in range(1, n + 1):\n  print(*[a * b for b in range(1, n + 1)])",
    inputs: ["2", "3", "4", "5", "10"],
    comparesLines: true,
    attempts: [
      [100, 'r = range(1, int(input()) + 1)\nfor a in r:\n  for b in r:\n    print(a * b, end=" ")\n  print()'],
      [0, "r = range(1, int(input()) + 1)\nfor a in r:\n  for b in r:\n    print(a * b)"],
    ],
  },
  {
    name: "Average",
    solution: "n = int(input())\nprint(sum(int(input()) for _ in range(n)) / n)",
    inputs: ["2\n1\n2", "1\n5", "3\n1\n1\n2", "2\n2\n4", "4\n1\n2\n3\n4"],
    warning: "tolerance-missing",
    attempts: [
      [
        100,
        'n = int(input("How many? "))\ns = 0\nfor i in range(n):\n  s += float(input(f"No. {i}: "))\nprint(f"{s / n:.8f}")',
      ],
      [50, "n = int(input())\nprint(sum(int(input()) for _ in range(n)) // n)"],
    ],
  },
  {
    name: "Greeting",
    solution: 'print(f"Hello, {input("Name: ")}!")',
    inputs: ["Ada", "Zoë", "李", "Mary Ann", "X"],
    attempts: [
      [100, 'print("Hello, " + input("What is your name? ") + "!")'],
      [0, 'input("Name: ")\nprint("Hello, Ada!")'],
    ],
  },
  {
    name: "Even or odd",
    solution: 'print("odd" if int(input()) % 2 else "even")',
    inputs: ["1", "0", "7", "-3", "10"],
    attempts: [
      [100, 'if int(input("> ")) % 2 == 0:\n  print("Even")\nelse:\n  print("Odd")'],
      [75, 'print("even" if int(input()) / 2 == 0 else "odd")'],
      [0, 'if int(input()) % 2 = 0:\n  print("even")'],
    ],
  },
  {
    name: "Sum of all",
    solution: "import sys\nprint(sum(map(int, sys.stdin)))",
    inputs: ["1\n2", "5", "1\n2\n3", "-1\n1", "10\n20"],
    attempts: [
      [100, 's = 0\nwhile True:\n  try:\n    s += int(input("Next: "))\n  except EOFError:\n    break\nprint(s)'],
      [100, 'import sys\nprint(int(input("First: ")) + sum(map(int, sys.stdin)))'],
      [50, 'print(int(input("a: ")) + int(input("b: ")))'],
    ],
  },
  {
    name: "Countdown",
    solution: 'for i in range(int(input()), 0, -1):\n  print(i)\nprint("Go!")',
    inputs: ["3", "1", "2", "5", "10"],
    attempts: [
      [100, 'n = int(input("From: "))\nwhile n:\n  print(n, "")\n  n -= 1\nprint("Go!", end="")'],
      [0, 'for i in range(int(input()), 1, -1):\n  print(i)\nprint("Go!")'],
      [0, ""],
    ],
  },
];
