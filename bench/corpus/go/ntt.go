// The number-theoretic transform.
package main

import (
	"fmt"
)

const mod = 998244353

func power(b, e int) int {
	r := 1
	for ; e > 0; e >>= 1 {
		if e&1 == 1 {
			r = r * b % mod
		}
		b = b * b % mod
	}
	return r
}

func transform(a []int) {
	for size := len(a); size > 1; size >>= 1 {
		root := power(3, (mod-1)/size)
		for start := 0; start < len(a); start += size {
			w := 1
			for i := start; i < start+size/2; i++ {
				x, y := a[i], a[i+size/2]
				a[i], a[i+size/2] = (x+y)%mod, (x-y+mod)*w%mod
				w = w * root % mod
			}
		}
	}
}

func main() {
	a := numbers(1<<19, mod)
	for range 4 {
		transform(a)
	}
	fmt.Println(a[12345])
}
