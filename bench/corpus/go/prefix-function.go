// The prefix function and a rolling hash.
package main

import (
	"fmt"
)

func main() {
	s := letters(3000000, 2)
	border := make([]int32, len(s))
	var hash uint64
	for range 3 {
		for i := 1; i < len(s); i++ {
			k := border[i-1]
			for k > 0 && s[i] != s[k] {
				k = border[k-1]
			}
			if s[i] == s[k] {
				k++
			}
			border[i] = k
			hash = hash*131 + uint64(k)
		}
	}
	fmt.Println(hash)
}
