// A trie that keeps the garbage collector busy.
package main

import (
	"fmt"
)

type node struct{ next [4]*node }

func main() {
	count := 0
	for range 6 {
		root := new(node)
		for range 30000 {
			at := root
			for _, c := range letters(16, 4) {
				if at.next[c-'a'] == nil {
					at.next[c-'a'] = new(node)
					count++
				}
				at = at.next[c-'a']
			}
		}
	}
	fmt.Println(count)
}
