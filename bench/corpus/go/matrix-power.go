// Products of matrices modulo a constant.
package main

import (
	"fmt"
)

const size, mod = 100, 1000000007

type matrix [size][size]int64

func times(a, b *matrix) *matrix {
	c := new(matrix)
	for i := range size {
		for k := range size {
			for j := range size {
				c[i][j] = (c[i][j] + a[i][k]*b[k][j]) % mod
			}
		}
	}
	return c
}

func main() {
	m := new(matrix)
	for i := range size {
		for j := range size {
			m[i][j] = int64(random(mod))
		}
	}
	for range 50 {
		m = times(m, m)
	}
	fmt.Println(m[0][0])
}
