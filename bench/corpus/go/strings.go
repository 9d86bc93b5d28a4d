// strings.Builder, Fields, Join and Contains.
package main

import (
	"fmt"
	"strings"
)

func main() {
	total := 0
	for range 12000 {
		var line strings.Builder
		for range 40 {
			line.Write(letters(5, 26))
			line.WriteByte(' ')
		}
		joined := strings.Join(strings.Fields(line.String()), ",")
		total += strings.Count(strings.ToUpper(joined), "A")
		if strings.Contains(joined, "abc") {
			total++
		}
	}
	fmt.Println(total)
}
