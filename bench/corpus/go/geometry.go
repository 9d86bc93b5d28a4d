// Distances and angles of points.
package main

import (
	"fmt"
	"math"
)

type point struct{ x, y float64 }

func (p point) minus(q point) point { return point{p.x - q.x, p.y - q.y} }

func main() {
	points := make([]point, 2200)
	for i := range points {
		points[i] = point{float64(random(10000)), float64(random(10000))}
	}
	sum := 0.0
	for i, p := range points {
		for _, q := range points[:i] {
			d := p.minus(q)
			sum += math.Sqrt(d.x*d.x+d.y*d.y) + math.Atan2(d.y, d.x)
		}
	}
	fmt.Printf("%.5g\n", sum)
}
