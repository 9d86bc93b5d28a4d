// Combinations, each in a new small slice.
package main

import (
	"fmt"
)

func choose(chosen []int, next int) int {
	if len(chosen) == 6 {
		return chosen[2] * chosen[5]
	}
	total := 0
	for value := next; value < 38; value++ {
		longer := make([]int, len(chosen)+1)
		longer[copy(longer, chosen)] = value
		total += choose(longer, value+1)
	}
	return total
}

func main() {
	fmt.Println(choose(nil, 0))
}
