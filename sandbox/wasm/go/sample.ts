/** Uses what most submissions use, so that V8 has optimized those parts before the first one arrives. */
import type { SourceFile } from "../../sandbox.ts";

const TEXT = `package main

import (
	"bufio"
	"container/heap"
	"fmt"
	"os"
	"runtime"
	"sort"
	"strconv"
	"strings"
)

type queue struct{ sort.IntSlice }

func (q *queue) Push(x any) { q.IntSlice = append(q.IntSlice, x.(int)) }
func (q *queue) Pop() any {
	last := q.IntSlice[len(q.IntSlice)-1]
	q.IntSlice = q.IntSlice[:len(q.IntSlice)-1]
	return last
}

func depth(n int) int {
	if n == 0 {
		return 0
	}
	return depth(n-1) + 1
}

func main() {
	out := bufio.NewWriter(os.Stdout)
	defer out.Flush()
	var n int
	var word string
	var x float64
	fmt.Fscan(bufio.NewReader(os.Stdin), &n)
	fmt.Sscan("300 word 2.5", &n, &word, &x)
	seen, names, q := map[int]int{}, map[string]bool{}, &queue{}
	var values []int
	for i := 0; i < n; i++ {
		values = append(values, i*7919%1009)
		seen[values[i]]++
		names[word+strconv.Itoa(i)] = true
		heap.Push(q, values[i])
	}
	sort.Slice(values, func(i, j int) bool { return values[i] > values[j] })
	sort.Ints(values)
	lines := bufio.NewScanner(strings.NewReader("1 2"))
	for lines.Scan() {
		n, _ = strconv.Atoi(strings.Fields(lines.Text())[0])
	}
	runtime.GC()
	fmt.Fprintf(out, "%d %s %.3f\\n", len(seen), word, x)
	fmt.Fprintln(out, heap.Pop(q), len(names), depth(1000*n))
}
`;

export const SAMPLE: SourceFile = { name: "main.go", bytes: new TextEncoder().encode(TEXT) };
