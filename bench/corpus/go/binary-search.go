// sort.SearchInts.
package main

import (
	"fmt"
	"sort"
)

func main() {
	a := make([]int, 200000)
	for i := 1; i < len(a); i++ {
		a[i] = a[i-1] + random(100)
	}
	sum := 0
	for range 1000000 {
		sum += sort.SearchInts(a, random(10000000))
	}
	fmt.Println(sum)
}
