// The Fourier transform with complex128.
package main

import (
	"fmt"
	"math"
	"math/cmplx"
)

func transform(a []complex128) {
	for size := len(a); size > 1; size >>= 1 {
		root := cmplx.Rect(1, 2*math.Pi/float64(size))
		for start := 0; start < len(a); start += size {
			w := complex(1, 0)
			for i := start; i < start+size/2; i++ {
				x, y := a[i], a[i+size/2]
				a[i], a[i+size/2] = x+y, (x-y)*w
				w *= root
			}
		}
	}
}

func main() {
	a := make([]complex128, 1<<17)
	sum := 0.0
	for range 24 {
		for i := range a {
			a[i] = complex(float64(random(10)), 0)
		}
		transform(a)
		sum += real(a[0])
	}
	fmt.Printf("%.0f\n", sum)
}
