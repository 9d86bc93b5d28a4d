// A Fenwick tree.
package main

import (
	"fmt"
)

type fenwick []int

func (f fenwick) add(i, v int) {
	for ; i < len(f); i += i & -i {
		f[i] += v
	}
}

func (f fenwick) sum(i int) (s int) {
	for ; i > 0; i -= i & -i {
		s += f[i]
	}
	return
}

func main() {
	f := make(fenwick, 200001)
	total := 0
	for range 2500000 {
		f.add(random(200000)+1, 3)
		total += f.sum(random(200000))
	}
	fmt.Println(total)
}
