// Counting in a map of strings.
package main

import (
	"fmt"
)

func main() {
	text := string(letters(1500000, 4))
	count := map[string]int{}
	for i := 0; i+8 < len(text); i++ {
		count[text[i:i+8]]++
	}
	fmt.Println(len(count))
}
