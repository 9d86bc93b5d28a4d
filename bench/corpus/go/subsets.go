// The travelling salesman by subsets.
package main

import (
	"fmt"
	"math/bits"
)

func main() {
	const n = 19
	var d [n][n]int32
	for i := range n {
		for j := range n {
			d[i][j] = int32(random(1000))
		}
	}
	best := make([][n]int32, 1<<n)
	for set := 1; set < 1<<n; set++ {
		for rest := uint(set); rest != 0; rest &= rest - 1 {
			last := bits.TrailingZeros(rest)
			before := set ^ 1<<last
			if before == 0 {
				continue
			}
			least := int32(1 << 30)
			for others := uint(before); others != 0; others &= others - 1 {
				p := bits.TrailingZeros(others)
				least = min(least, best[before][p]+d[p][last])
			}
			best[set][last] = least
		}
	}
	fmt.Println(best[1<<n-1][0])
}
