// sort.Ints.
package main

import (
	"fmt"
	"sort"
)

func main() { a := numbers(1200000, 1<<30); sort.Ints(a); fmt.Println(a[1000]) }
