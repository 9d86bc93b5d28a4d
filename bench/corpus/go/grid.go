// Breadth-first search in a grid.
package main

import (
	"fmt"
)

type cell struct{ x, y int }

func main() {
	const n = 2000
	distance := make([][]int32, n)
	for i := range distance {
		distance[i] = make([]int32, n)
		for j := range n {
			if random(5) == 0 && i > 0 {
				distance[i][j] = -1
			}
		}
	}
	queue := []cell{{0, 0}}
	distance[0][0] = 1
	var farthest int32
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		farthest = distance[at.x][at.y]
		for _, step := range []cell{{0, 1}, {1, 0}, {0, -1}, {-1, 0}} {
			x, y := at.x+step.x, at.y+step.y
			if x >= 0 && y >= 0 && x < n && y < n && distance[x][y] == 0 {
				distance[x][y] = farthest + 1
				queue = append(queue, cell{x, y})
			}
		}
	}
	fmt.Println(farthest)
}
