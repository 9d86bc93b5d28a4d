// Subset sums in a bit set.
package main

import (
	"fmt"
	"math/bits"
)

func main() {
	set := make([]uint64, 1<<14)
	set[0] = 1
	for range 4000 {
		shift := random(500) + 1
		words, rest := shift/64, uint(shift%64)
		for i := len(set) - 1; i > words; i-- {
			set[i] |= set[i-words]<<rest | set[i-words-1]>>(64-rest)
		}
		set[words] |= set[0] << rest
	}
	count := 0
	for _, word := range set {
		count += bits.OnesCount64(word)
	}
	fmt.Println(count)
}
