// A branch that no processor can predict.
package main

import (
	"fmt"
)

func main() {
	values := numbers(1000000, 256)
	low, high := make([]int, 256), make([]int, 256)
	for round := range 30 {
		for _, value := range values {
			if value < 128 {
				low[value]++
			} else {
				high[value] += round
			}
		}
	}
	fmt.Println(low[1], high[200])
}
