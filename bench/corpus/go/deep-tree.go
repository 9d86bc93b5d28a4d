// Depth-first search in a deep tree.
package main

import (
	"fmt"
)

const n = 400000

var children [n][]int

func size(node int) int {
	total := 1
	for _, child := range children[node] {
		total += size(child)
	}
	return total
}

func main() {
	for i := 1; i < n; i++ {
		parent := max(0, i-1-random(4))
		children[parent] = append(children[parent], i)
	}
	sum := 0
	for range 10 {
		sum += size(0)
	}
	fmt.Println(sum)
}
