// Prim's spanning tree of a complete graph.
package main

import (
	"fmt"
	"math"
)

func main() {
	const n = 7000
	x, y := numbers(n, 30000), numbers(n, 30000)
	nearest, used := make([]int, n), make([]bool, n)
	for i := 1; i < n; i++ {
		nearest[i] = math.MaxInt
	}
	total := 0
	for range n {
		v := -1
		for j := range n {
			if !used[j] && (v < 0 || nearest[j] < nearest[v]) {
				v = j
			}
		}
		used[v] = true
		total += nearest[v]
		for j := range n {
			dx, dy := x[v]-x[j], y[v]-y[j]
			if distance := dx*dx + dy*dy; distance < nearest[j] {
				nearest[j] = distance
			}
		}
	}
	fmt.Println(total)
}
