// fmt.Fscan from a buffered reader.
package main

import (
	"bufio"
	"fmt"
	"os"
)

func main() {
	in := bufio.NewReader(os.Stdin)
	sum := 0
	for {
		var x int
		if _, err := fmt.Fscan(in, &x); err != nil {
			break
		}
		sum += x
	}
	fmt.Println(sum)
}
