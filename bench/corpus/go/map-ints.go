// Counting in a map of integers.
package main

import (
	"fmt"
)

func main() {
	count := map[int]int{}
	for range 2500000 {
		count[random(300000)]++
	}
	fmt.Println(len(count))
}
