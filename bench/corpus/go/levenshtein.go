// The edit distance, with a branch for each case.
package main

import (
	"fmt"
)

func main() {
	const n = 7000
	a, b := letters(n, 26), letters(n, 26)
	above, row := make([]int, n+1), make([]int, n+1)
	for i := 0; i <= n; i++ {
		for j := 0; j <= n; j++ {
			switch {
			case i == 0:
				row[j] = j
			case j == 0:
				row[j] = i
			case a[i-1] == b[j-1]:
				row[j] = above[j-1]
			default:
				row[j] = 1 + min(above[j-1], above[j], row[j-1])
			}
		}
		above, row = row, above
	}
	fmt.Println(above[n])
}
