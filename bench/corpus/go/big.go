// math/big, which has assembly code natively.
package main

import (
	"fmt"
	"math/big"
)

func main() {
	product, a, b := big.NewInt(1), big.NewInt(0), big.NewInt(1)
	for i := 1; i <= 20000; i++ {
		product.Mul(product, big.NewInt(int64(i)))
	}
	for range 100000 {
		a.Add(a, b)
		a, b = b, a
	}
	fmt.Println(len(product.String()), a.BitLen())
}
