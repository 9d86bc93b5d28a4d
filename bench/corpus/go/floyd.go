// Floyd and Warshall on slices of slices.
package main

import (
	"fmt"
)

func main() {
	const n = 420
	d := make([][]int, n)
	for i := range d {
		d[i] = make([]int, n)
		for j := range d[i] {
			d[i][j] = random(1000000)
		}
	}
	for k := range n {
		for i := range n {
			for j := range n {
				if d[i][k]+d[k][j] < d[i][j] {
					d[i][j] = d[i][k] + d[k][j]
				}
			}
		}
	}
	fmt.Println(d[1][n-1])
}
