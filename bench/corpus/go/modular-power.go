// Fast exponentiation with a modulus that is not a constant.
package main

import (
	"fmt"
)

func power(b, e, m int) int {
	r := 1
	for ; e > 0; e >>= 1 {
		if e&1 == 1 {
			r = r * b % m
		}
		b = b * b % m
	}
	return r
}

func main() {
	sum, m := 0, 1000000000+random(1000)
	for i := range 400000 {
		sum += power(i, random(1<<30), m)
	}
	fmt.Println(sum)
}
