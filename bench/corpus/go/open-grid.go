// Breadth-first searches on a grid with few walls, where most branches are predictable.
package main

import (
	"fmt"
)

const n = 300

var wall [n][n]bool

func main() {
	for range n * n / 100 {
		wall[random(n)][random(n)] = true
	}
	dx, dy := []int{0, 1, 0, -1}, []int{1, 0, -1, 0}
	queue := make([][2]int, 0, n*n)
	total := 0
	for start := range 100 {
		var distance [n][n]int32
		distance[0][start] = 1
		queue = append(queue[:0], [2]int{0, start})
		for head := 0; head < len(queue); head++ {
			x, y := queue[head][0], queue[head][1]
			for d := range 4 {
				toX, toY := x+dx[d], y+dy[d]
				if toX < 0 || toY < 0 || toX >= n || toY >= n || wall[toX][toY] || distance[toX][toY] > 0 {
					continue
				}
				distance[toX][toY] = distance[x][y] + 1
				total += int(distance[toX][toY])
				queue = append(queue, [2]int{toX, toY})
			}
		}
	}
	fmt.Println(total)
}
