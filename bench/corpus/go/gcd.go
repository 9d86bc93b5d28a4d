// Euclid's algorithm.
package main

import (
	"fmt"
)

func gcd(a, b int) int {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

func main() {
	sum := 0
	for range 1500000 {
		sum += gcd(random(1<<30), random(1<<30))
	}
	fmt.Println(sum)
}
