// Disjoint sets with path compression.
package main

import (
	"fmt"
)

var parent []int

func find(x int) int {
	if parent[x] != x {
		parent[x] = find(parent[x])
	}
	return parent[x]
}

func main() {
	const n = 200000
	joined := 0
	parent = make([]int, n)
	for range 15 {
		for i := range parent {
			parent[i] = i
		}
		for range n {
			if a, b := find(random(n)), find(random(n)); a != b {
				parent[a] = b
				joined++
			}
		}
	}
	fmt.Println(joined)
}
