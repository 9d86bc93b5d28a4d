// Formatted output through a buffered writer.
package main

import (
	"bufio"
	"fmt"
	"os"
)

func main() {
	out := bufio.NewWriter(os.Stdout)
	defer out.Flush()
	for i := range 400000 {
		fmt.Fprintln(out, i, random(1<<30))
		fmt.Fprintf(out, "%d\n", i)
	}
}
