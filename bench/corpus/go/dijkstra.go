// Dijkstra with container/heap.
package main

import (
	"container/heap"
	"fmt"
)

type item struct{ node, distance int }
type queue []item

func (q queue) Len() int { return len(q) }

func (q queue) Less(i, j int) bool { return q[i].distance < q[j].distance }

func (q queue) Swap(i, j int) { q[i], q[j] = q[j], q[i] }

func (q *queue) Push(x any) { *q = append(*q, x.(item)) }

func (q *queue) Pop() any { last := (*q)[len(*q)-1]; *q = (*q)[:len(*q)-1]; return last }

func main() {
	const n = 120000
	edges := make([][]item, n)
	for range 5 * n {
		from := random(n)
		edges[from] = append(edges[from], item{random(n), random(1000)})
	}
	done := make([]bool, n)
	sum := 0
	q := &queue{{0, 0}, {1, 0}}
	for q.Len() > 0 {
		at := heap.Pop(q).(item)
		if done[at.node] {
			continue
		}
		done[at.node] = true
		sum += at.distance
		for _, e := range edges[at.node] {
			if !done[e.node] {
				heap.Push(q, item{e.node, at.distance + e.distance})
			}
		}
	}
	fmt.Println(sum)
}
