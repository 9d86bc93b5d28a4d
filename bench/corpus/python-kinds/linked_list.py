class Node:
    def __init__(self, value):
        self.value = value
        self.next = None
        self.previous = None


def main():
    head = last = Node(0)
    for value in range(600_000):
        node = Node(value)
        node.previous = last
        last.next = node
        last = node
    total = 0
    for _ in range(8):
        node = head
        while node:
            total += node.value
            node = node.next
    print(total)


main()
