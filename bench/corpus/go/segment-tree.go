// A recursive segment tree with lazy addition.
package main

import (
	"fmt"
)

const n = 1 << 17

var sum, pending [2 * n]int

func add(node, low, high, from, to, value int) int {
	if to <= low || high <= from {
		return 0
	}
	if from <= low && high <= to {
		sum[node] += value * (high - low)
		pending[node] += value
		return sum[node]
	}
	middle := (low + high) / 2
	for child := 2 * node; child <= 2*node+1; child++ {
		sum[child] += pending[node] * (middle - low)
		pending[child] += pending[node]
	}
	pending[node] = 0
	found := add(2*node, low, middle, from, to, value) + add(2*node+1, middle, high, from, to, value)
	sum[node] = sum[2*node] + sum[2*node+1]
	return found
}

func main() {
	total := 0
	for range 250000 {
		a, b := random(n), random(n)
		total ^= add(1, 0, n, min(a, b), max(a, b)+1, random(100))
	}
	fmt.Println(total)
}
