// Gaussian elimination.
package main

import (
	"fmt"
)

func main() {
	const n = 700
	a := make([][]float64, n)
	for i := range a {
		a[i] = make([]float64, n)
		for j := range n {
			a[i][j] = float64(random(100))
		}
		a[i][i] += 1e5
	}
	for i := range n {
		for j := i + 1; j < n; j++ {
			factor := a[j][i] / a[i][i]
			for k := i; k < n; k++ {
				a[j][k] -= factor * a[i][k]
			}
		}
	}
	fmt.Printf("%.3f\n", a[n-1][n-1])
}
