// Package faster replaces a few functions of Go's runtime. Their WebAssembly versions compare one byte at a time, or
// leave WebAssembly even for a few bytes. The linker keeps each original under its name with ".original" added.
package faster

import (
	"math/bits"
	"unsafe"
)

// The addresses are integers, so that the garbage collector and the stack copier take no interest in them.
func at[T any](address uintptr) *T { return (*T)(unsafe.Pointer(address)) }

//go:linkname originalMove runtime.memmove.original
func originalMove(to, from, n uintptr)

//go:linkname move runtime.memmove
//go:nosplit
func move(to, from, n uintptr) {
	// Everything is read before anything is written, because the two may overlap.
	switch {
	case n > 32:
		originalMove(to, from, n)
	case n > 16:
		a, b := *at[uint64](from), *at[uint64](from + 8)
		c, d := *at[uint64](from + n - 16), *at[uint64](from + n - 8)
		*at[uint64](to), *at[uint64](to + 8) = a, b
		*at[uint64](to + n - 16), *at[uint64](to + n - 8) = c, d
	case n >= 8:
		a, b := *at[uint64](from), *at[uint64](from + n - 8)
		*at[uint64](to), *at[uint64](to + n - 8) = a, b
	case n >= 4:
		a, b := *at[uint32](from), *at[uint32](from + n - 4)
		*at[uint32](to), *at[uint32](to + n - 4) = a, b
	case n > 0:
		a, b, c := *at[byte](from), *at[byte](from + n/2), *at[byte](from + n - 1)
		*at[byte](to), *at[byte](to + n/2), *at[byte](to + n - 1) = a, b, c
	}
}

//go:linkname equal runtime.memequal
//go:nosplit
func equal(a, b, n uintptr) bool {
	for ; n >= 8; a, b, n = a+8, b+8, n-8 {
		if *at[uint64](a) != *at[uint64](b) {
			return false
		}
	}
	for ; n > 0; a, b, n = a+1, b+1, n-1 {
		if *at[byte](a) != *at[byte](b) {
			return false
		}
	}
	return true
}

//go:linkname compare runtime.cmpstring
//go:nosplit
func compare(a uintptr, aLength int, b uintptr, bLength int) int {
	var x, y uint64
	n := min(aLength, bLength)
	for ; n >= 8 && x == y; a, b, n = a+8, b+8, n-8 {
		x, y = *at[uint64](a), *at[uint64](b)
	}
	for ; n > 0 && x == y; a, b, n = a+1, b+1, n-1 {
		x, y = uint64(*at[byte](a)), uint64(*at[byte](b))
	}
	if x == y {
		x, y = uint64(aLength), uint64(bLength)
	} else {
		// The lowest byte that differs is the first one.
		shift := bits.TrailingZeros64(x^y) & 56
		x, y = x>>shift&0xff, y>>shift&0xff
	}
	return int(int64(x-y)>>63) | int((y-x)>>63)
}
