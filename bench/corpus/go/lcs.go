// The longest common subsequence, with the whole table.
package main

import (
	"fmt"
)

var table [4001][4001]int32

func main() {
	a, b := letters(4000, 4), letters(4000, 4)
	for range 3 {
		for i := 1; i <= len(a); i++ {
			for j := 1; j <= len(b); j++ {
				if a[i-1] == b[j-1] {
					table[i][j] = table[i-1][j-1] + 1
				} else {
					table[i][j] = max(table[i-1][j], table[i][j-1])
				}
			}
		}
	}
	fmt.Println(table[4000][4000])
}
