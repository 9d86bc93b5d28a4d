// A recursive closure that remembers its results in a map with struct keys.
package main

import (
	"fmt"
)

type state struct{ a, b int }

func main() {
	known := map[state]int{}
	var paths func(a, b int) int
	paths = func(a, b int) int {
		if a == 0 || b == 0 {
			return 1
		}
		if r, ok := known[state{a, b}]; ok {
			return r
		}
		r := (paths(a-1, b) + paths(a, b-1)) % 1000000007
		known[state{a, b}] = r
		return r
	}
	fmt.Println(paths(700, 700))
}
