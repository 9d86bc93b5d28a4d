// sort.Slice on structs.
package main

import (
	"fmt"
	"sort"
)

type edge struct{ from, to, weight int }

func main() {
	a := make([]edge, 500000)
	for i := range a {
		a[i] = edge{i, random(1000), random(1 << 30)}
	}
	sort.Slice(a, func(i, j int) bool { return a[i].weight < a[j].weight })
	fmt.Println(a[1000].weight)
}
