// Backtracking with bit masks.
package main

import (
	"fmt"
)

func place(n, columns, left, right int) int {
	if columns == 1<<n-1 {
		return 1
	}
	count := 0
	for free := (1<<n - 1) &^ (columns | left | right); free != 0; free &= free - 1 {
		bit := free & -free
		count += place(n, columns|bit, (left|bit)<<1, (right|bit)>>1)
	}
	return count
}

func main() { fmt.Println(place(13, 0, 0, 0) + place(12, 0, 0, 0)) }
