// All pairs, with a condition that is rarely true.
package main

import (
	"fmt"
)

func main() {
	values := numbers(25000, 1000000)
	var found []int
	for i := range values {
		for j := range i {
			if values[i]+values[j] == 1000000 {
				found = append(found, i)
			}
		}
	}
	fmt.Println(len(found))
}
