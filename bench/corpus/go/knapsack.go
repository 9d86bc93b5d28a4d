// The 0/1 knapsack in one row.
package main

import (
	"fmt"
)

func main() {
	best := make([]int, 100001)
	for range 800 {
		w, v := random(1000)+1, random(1000000)
		for c := len(best) - 1; c >= w; c-- {
			best[c] = max(best[c], best[c-w]+v)
		}
	}
	fmt.Println(best[100000])
}
