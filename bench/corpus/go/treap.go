// A treap of nodes on the heap.
package main

import (
	"fmt"
)

type node struct {
	key, priority int
	left, right   *node
}

func split(t *node, key int) (low, high *node) {
	if t == nil {
		return
	}
	if t.key < key {
		t.right, high = split(t.right, key)
		return t, high
	}
	low, t.left = split(t.left, key)
	return low, t
}

func merge(a, b *node) *node {
	if a == nil {
		return b
	}
	if b == nil {
		return a
	}
	if a.priority > b.priority {
		a.right = merge(a.right, b)
		return a
	}
	b.left = merge(a, b.left)
	return b
}

func main() {
	var root *node
	for range 200000 {
		key := random(1 << 30)
		low, high := split(root, key)
		root = merge(merge(low, &node{key: key, priority: random(1 << 30)}), high)
	}
	fmt.Println(root.key)
}
