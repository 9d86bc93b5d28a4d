// slices.Sort on strings.
package main

import (
	"fmt"
	"slices"
)

func main() {
	a := make([]string, 300000)
	for i := range a {
		a[i] = string(letters(12, 4))
	}
	slices.Sort(a)
	fmt.Println(a[1000])
}
